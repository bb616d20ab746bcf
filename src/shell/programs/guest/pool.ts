/** The `--pool` option, which adds a new guest to a resource pool. */

import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import { userConfigOf } from '../../access/rows.ts';
import { formatUserConfig, USER_CFG } from '../../access/user-config.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';

export const poolOption: OptionDeclaration = {
  name: 'pool',
  type: 'string',
  candidates: ({ ctx, host }) => Object.keys(userConfigOf(ctx.world, host).pools),
  description: 'Add the guest to this resource pool.',
};

function join({ ctx, host }: Process, vmid: string, name: string): void {
  const config = userConfigOf(ctx.world, host);
  const pools = Object.entries(config.pools).map(([other, pool]) => {
    const vmids = pool.vmids.filter((member) => member !== vmid);
    return [other, { ...pool, vmids: other === name ? [...vmids, vmid] : vmids }];
  });
  const text = formatUserConfig({ ...config, pools: Object.fromEntries(pools) });
  commitFile(ctx, host, USER_CFG, text, text);
}

/**
 * Returns the `run` of a command that creates a guest with `make` and adds it to the pool, if one is given. It fails
 * if the pool does not exist.
 */
export function createInPool(
  idParameter: 'vmid' | 'newid',
  make: (process: Process, parameters: Parameters) => ProgramRun,
): CommandDeclaration['run'] {
  return (process, parameters) =>
    catchPveError(process, function* () {
      const { [idParameter]: vmid = '', pool } = parameters.text;
      const { pools } = userConfigOf(process.ctx.world, process.host);
      if (pool !== undefined && !pools[pool]) {
        fail(`403 Permission check failed (pool '${pool}' does not exist)`);
      }
      const exitCode = yield* make(process, parameters);
      if (exitCode === 0 && pool !== undefined) join(process, vmid, pool);
      return exitCode;
    });
}
