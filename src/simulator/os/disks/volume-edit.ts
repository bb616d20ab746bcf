/**
 * Creates, resizes and removes LVM volume groups and logical volumes. In this model, a group has one physical volume
 * and each logical volume is contiguous.
 */
import { disksOf, findDisk } from '../../hardware/disks.ts';
import type { Disk, LogicalVolume, VolumeGroup } from '../../hardware/types.ts';
import type { Context } from '../../kernel/types.ts';
import { charactersFrom, lvmIdOf } from '../stable-ids.ts';
import type { OsWorld } from '../types.ts';
import { type BlockDevice, emitOverwritten } from './block-devices.ts';
import { EXTENT_BYTES, FIRST_EXTENT_BYTES } from './logical-volumes.ts';

/** The number of bytes that LVM wipes at the start of a new physical volume. */
const CLEARED = 8192;

function keyOf(host: string, { device, serial }: Disk, nowMs: number): string {
  return `${host} ${serial ?? device} ${nowMs}`;
}

/** Creates a volume group on a disk or partition. An empty `name` creates only the physical volume. */
export function makeGroup(ctx: Context<OsWorld>, host: string, device: BlockDevice, name: string): void {
  const disk = findDisk(ctx.world, host, device.disk ?? '');
  if (!disk) return;
  const key = keyOf(host, disk, ctx.nowMs);
  const partition = disk.partitions?.find(({ firstSector }) => firstSector * 512 === device.startBytes);
  const memberUuid = disk.group?.memberUuid ?? lvmIdOf(`${key} member`);
  if (!disk.group) emitOverwritten(ctx, host, device, 0, CLEARED);
  disk.group = {
    name,
    uuid: lvmIdOf(`${key} ${name}`),
    ...(device.kind === 'partition' && partition ? { partition: partition.number } : {}),
    memberUuid,
    extentBytes: EXTENT_BYTES,
    extents: Math.floor((device.sizeBytes - FIRST_EXTENT_BYTES) / EXTENT_BYTES),
    volumes: [],
  };
}

/** Removes the LVM metadata from a disk. */
export function dropGroup({ world }: Context<OsWorld>, host: string, device: string): void {
  const disk = findDisk(world, host, device);
  if (disk) delete disk.group;
}

/** The free byte ranges around a group's volumes. */
function gaps({ volumes, extents, extentBytes }: VolumeGroup, first: number) {
  const end = first + extents * extentBytes;
  const taken = [...volumes].sort((a, b) => a.startBytes - b.startBytes);
  const starts = [first, ...taken.map(({ startBytes, sizeBytes }) => startBytes + sizeBytes)];
  return starts.map((startBytes, at) => ({ startBytes, bytes: (taken[at]?.startBytes ?? end) - startBytes }));
}

/** Updates the volumes of a group, on whichever disk holds it. */
function putVolumes(
  { world }: Context<OsWorld>,
  host: string,
  { name }: VolumeGroup,
  change: (volumes: readonly LogicalVolume[]) => readonly LogicalVolume[],
): void {
  for (const disk of disksOf(world, host)) {
    if (disk.group?.name === name) disk.group = { ...disk.group, volumes: change(disk.group.volumes) };
  }
}

/**
 * Creates a volume in the first gap that is large enough, or returns false. `first` is the offset of the first
 * extent.
 */
export function makeVolume(
  ctx: Context<OsWorld>,
  host: string,
  group: VolumeGroup,
  { name, sizeBytes, first }: { readonly name: string; readonly sizeBytes: number; readonly first: number },
): boolean {
  const gap = gaps(group, first).find(({ bytes }) => bytes >= sizeBytes);
  if (!gap) return false;
  const uuid = lvmIdOf(`${host} ${group.uuid} ${name} ${charactersFrom(String(ctx.nowMs), 8, 'abcdef')}`);
  putVolumes(ctx, host, group, (volumes) => [
    ...volumes,
    { name, uuid, startBytes: gap.startBytes, sizeBytes },
  ]);
  return true;
}

/** Shrinks a volume, or grows it into the gap that follows it. Returns false if that gap is too small. */
export function resizeLogicalVolume(
  ctx: Context<OsWorld>,
  host: string,
  group: VolumeGroup,
  { name, sizeBytes, first }: { readonly name: string; readonly sizeBytes: number; readonly first: number },
): boolean {
  const volume = group.volumes.find((one) => one.name === name);
  if (!volume) return false;
  const end = volume.startBytes + volume.sizeBytes;
  const behind = gaps(group, first).find(({ startBytes }) => startBytes === end)?.bytes ?? 0;
  if (sizeBytes - volume.sizeBytes > behind) return false;
  putVolumes(ctx, host, group, (volumes) =>
    volumes.map((one) => (one.name === name ? { ...one, sizeBytes } : one)),
  );
  return true;
}

export function removeLogicalVolume(
  ctx: Context<OsWorld>,
  host: string,
  group: VolumeGroup,
  name: string,
): void {
  putVolumes(ctx, host, group, (volumes) => volumes.filter((volume) => volume.name !== name));
}

export function renameLogicalVolume(
  ctx: Context<OsWorld>,
  host: string,
  group: VolumeGroup,
  [from, to]: readonly [string, string],
): void {
  putVolumes(ctx, host, group, (volumes) =>
    volumes.map((volume) => (volume.name === from ? { ...volume, name: to } : volume)),
  );
}
