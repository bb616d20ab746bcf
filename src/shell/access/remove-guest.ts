/** Cleans up access control when a guest is deleted, because its VMID may be reused. */
import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import type { ShellContext } from '../types.ts';
import { userConfigOf } from './rows.ts';
import { formatUserConfig, USER_CFG } from './user-config.ts';

/** Removes a guest's pool membership and ACL entries. */
export function removeGuestAccess(ctx: ShellContext, host: string, vmid: string): void {
  const config = userConfigOf(ctx.world, host);
  const permissions = config.permissions.filter(({ path }) => path !== `/vms/${vmid}`);
  const isInPool = Object.values(config.pools).some(({ vmids }) => vmids.includes(vmid));
  if (permissions.length === config.permissions.length && !isInPool) return;
  const pools = Object.entries(config.pools).map(([name, pool]) => [
    name,
    { ...pool, vmids: pool.vmids.filter((other) => other !== vmid) },
  ]);
  const text = formatUserConfig({ ...config, permissions, pools: Object.fromEntries(pools) });
  commitFile(ctx, host, USER_CFG, text, text);
}
