/** Writes a node's configuration and parses its `wakeonlan` option. */
import { isWritable, writeErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { formatNodeConfig, type NodeConfig, nodeConfigPath } from '#simulator/pmxcfs/node-config.ts';
import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';

/** Replaces the options of this node. @throws PveError without quorum */
export function writeNodeConfig({ ctx, host }: Pick<Process, 'ctx' | 'host'>, config: NodeConfig): void {
  const path = nodeConfigPath(host);
  if (!isWritable(ctx.world, host)) {
    const temporary = `/etc/pve/${path}.tmp.${ctx.world.os[host]?.nextPid ?? 0}`;
    fail(`unable to open file '${temporary}' - ${writeErrorText(ctx.world, host)}`);
  }
  const text = formatNodeConfig(config);
  commitFile(ctx, host, path, text, text);
}

/** Extracts the MAC address from `mac=…,broadcast-address=…`. The `mac=` prefix is optional. */
export function macOf({ wakeonlan }: NodeConfig): string | undefined {
  return readProperties(wakeonlan, { defaultKey: 'mac' }).mac;
}
