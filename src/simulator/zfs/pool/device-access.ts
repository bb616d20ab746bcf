/** Looks up and prepares the block devices behind leaf vdevs. */
import { type BlockDevice, blockDevice } from '../../os/disks/block-devices.ts';
import { partitionWholeDisk } from '../../os/disks/partition-tables.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { Label, ZfsWorld } from '../types.ts';
import { partitionPath } from '../vdev/names.ts';
import type { DeviceSpec } from '../vdev/spec.ts';
import type { LeafVdev } from '../vdev/types.ts';
import { eraseLabelOn, labelOn } from './label-copies.ts';
import type { MemberDevice } from './member-device.ts';

/** The path that ZFS opens: partition 1 for a whole disk, otherwise the given path. */
export function openedPath({ path, isWholeDisk }: DeviceSpec): string {
  return isWholeDisk ? partitionPath(path) : path;
}

/** The device of a leaf, if it is there. */
export function deviceOf(world: ZfsWorld, host: string, leaf: LeafVdev): BlockDevice | undefined {
  return leaf.isDistributed ? undefined : blockDevice(world, host, leaf.path);
}

/** Reads the device's ZFS label, which names its current or former pool. */
export function labelAt(world: ZfsWorld, host: string, path: string): Label | undefined {
  const device = blockDevice(world, host, path);
  return device && labelOn(world.zfs[host], device);
}

function memberDevice(world: ZfsWorld, host: string, spec: DeviceSpec): MemberDevice | undefined {
  const path = openedPath(spec);
  const device = blockDevice(world, host, path);
  if (!device) return undefined;
  const { sizeBytes, logicalSectorBytes, physicalSectorBytes } = device;
  return { path, isWholeDisk: spec.isWholeDisk, sizeBytes, logicalSectorBytes, physicalSectorBytes };
}

/**
 * Prepares a device for a pool (`make_disks()`): partitions a whole disk and erases its old label. `isShared` leaves
 * an existing spare untouched. Returns undefined if the device does not exist.
 */
export function prepareDevice(
  ctx: ZfsContext,
  host: string,
  spec: DeviceSpec,
  isShared = false,
): MemberDevice | undefined {
  const given = blockDevice(ctx.world, host, spec.path);
  if (spec.isWholeDisk && given?.disk !== undefined && !isShared) {
    partitionWholeDisk(ctx, host, given.disk);
    const part = blockDevice(ctx.world, host, openedPath(spec));
    const zfs = ctx.world.zfs[host];
    if (part && zfs) eraseLabelOn(zfs, part);
  }
  return memberDevice(ctx.world, host, spec);
}
