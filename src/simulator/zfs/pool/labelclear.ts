/** `zpool labelclear`: erases the label of an unused device. */
import { blockDevice } from '../../os/disks/block-devices.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { ZfsWorld } from '../types.ts';
import { labelAt } from './device-access.ts';
import { eraseLabelOn } from './label-copies.ts';
import { deviceUse, pruneUnlabelledPools } from './labels.ts';

/** The pool that a label belongs to. `destroyed` means that no pool needs the device. */
export interface LabelUse {
  readonly pool: string;
  readonly state: 'active' | 'exported' | 'potentially-active' | 'spare' | 'cache' | 'destroyed';
}

/** The pool and state of a device's label; undefined if it has none. */
export function labelUse(world: ZfsWorld, host: string, path: string): LabelUse | undefined {
  const label = labelAt(world, host, path);
  if (!label) return undefined;
  return deviceUse(world, host, path) ?? { pool: label.poolName, state: 'destroyed' };
}

export function clearLabelAt(ctx: ZfsContext, host: string, path: string): void {
  const zfs = ctx.world.zfs[host];
  const device = blockDevice(ctx.world, host, path);
  if (!zfs || !device) return;
  eraseLabelOn(zfs, device);
  pruneUnlabelledPools(zfs);
}
