/** The `--bwlimit` option of the commands that copy disks. */

import { configuredLimit, type LimitedOperation, parseLimit } from '#simulator/storage/bandwidth.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';
import type { Process } from '../../types.ts';

export const bwlimitOption: OptionDeclaration = {
  name: 'bwlimit',
  type: 'integer',
  minimum: 0,
  description: 'Bandwidth limit in KiB/s. It overrides the configured limits; 0 means unlimited.',
};

/** `pct` and `qmrestore` also accept fractions. */
export const fractionalBwlimitOption: OptionDeclaration = { ...bwlimitOption, type: 'number' };

/**
 * Returns the bandwidth limit for a copy in bytes per second, or Infinity if there is none. `--bwlimit` overrides the
 * configured limits, as it does for root in Proxmox VE.
 */
export function copyLimit(
  { ctx, host }: Process,
  operation: LimitedOperation,
  storages: readonly string[],
  bwlimit: string | undefined,
): number {
  return bwlimit === undefined ? configuredLimit(ctx.world, host, operation, storages) : parseLimit(bwlimit);
}
