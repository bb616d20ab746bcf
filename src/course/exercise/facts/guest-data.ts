/** Judges guests' disks by their content: whether the data of the start is still there, and whether it is complete. */
import type { StartingData } from '#shell/types.ts';
import { type GuestConfig, guestConfig, locateGuest } from '#simulator/guests/config.ts';
import { systemVolume } from '#simulator/guests/disks.ts';
import { missingWrites, SYSTEM_BYTES } from '#simulator/guests/written-data.ts';
import { lastHeartbeatMsIn } from '#simulator/os/disks/guest-image.ts';
import { byteLength, isBulk, resizeContent, sliceContent } from '#simulator/os/files/content.ts';
import { HEARTBEAT_BYTES } from '#simulator/os/guest-workload.ts';
import { isHeartbeatAreaIntact, lacksAppliedWrites } from '#simulator/os/heartbeat-area.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { findGuestDisk } from '#simulator/storage/volumes.ts';
import { volumeAt } from '#simulator/zfs/dataset/volume-device.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import { keepsData, SYSTEM_AT, systemPartOf, systemSeedsOf } from '../../start/disk-content.ts';
import { readabilityIn, type StoredFile, storedFiles } from '../../start/stored-files.ts';
import type { World } from '../exercise.ts';
import { hasBlankDisk, isIndependentOfZfs, lossesOf } from './since-start.ts';

type StartingDisk = StartingData['disks'][string];

/** Whether the content is a version of this disk, however old or damaged. */
function isVersionOf(disk: StartingDisk, world: World, content: string): boolean {
  if (!isBulk(content)) return false;
  const own = systemSeedsOf(disk.content);
  if (own.length === 0) return lastHeartbeatMsIn(world, content) !== undefined;
  return systemSeedsOf(content).some((seed) => own.includes(seed));
}

/**
 * Whether a version of the disk is undamaged. An older one lacks the guest's latest writes and any space that was added
 * since, which is no damage.
 */
function isIntact(disk: StartingDisk, world: World, vmid: string, content: string): boolean {
  if (disk.isHeartbeatAreaIntact && !isHeartbeatAreaIntact(content)) return false;
  const writtenAtMs = lastHeartbeatMsIn(world, content) ?? 0;
  const isOlder = writtenAtMs < disk.writtenAtMs || lossesOf(world, vmid).length > 0;
  const compared = isOlder ? sliceContent(disk.content, 0, SYSTEM_AT + SYSTEM_BYTES.other) : disk.content;
  const sizeBytes = byteLength(disk.content);
  const enlarged = disk.earlierSizesBytes.includes(byteLength(content))
    ? resizeContent(content, sizeBytes)
    : content;
  return (
    byteLength(enlarged) >= sizeBytes &&
    keepsData(compared, enlarged, vmid, isOlder ? SYSTEM_AT : HEARTBEAT_BYTES)
  );
}

/** The stored versions of the system disk that a VM had at the start, under any name. */
function versionsOf(world: World, vmid: string): StoredFile[] {
  const disk = world.startingData?.disks[vmid];
  return disk ? storedFiles(world).filter(({ content }) => isVersionOf(disk, world, content)) : [];
}

/** Whether the host has the guest's disk under a name that Proxmox VE looks for, and it is not an empty new one. */
export function hasDiskOn(world: World, host: string, vmid: string): boolean {
  if (isIndependentOfZfs(world, vmid)) return true;
  const disk = world.startingData?.disks[vmid];
  return storedFiles(world).some(
    (file) =>
      file.host === host &&
      file.form === 'live' &&
      file.isReadable &&
      file.path.includes(`-${vmid}-disk-`) &&
      (!disk || isVersionOf(disk, world, file.content)),
  );
}

/**
 * Whether the host has any version of the guest's disk, also a renamed one, a snapshot or a backup. One with lost
 * blocks counts while its pool is imported, because the rest can still be read.
 */
export function hasDataOn(world: World, host: string, vmid: string): boolean {
  const disk = world.startingData?.disks[vmid];
  const isShared = isIndependentOfZfs(world, vmid);
  if (isShared && !disk) return true;
  const own = world.startingData?.containers[vmid] ?? [];
  return storedFiles(world).some(({ path, content, identity = '', ...file }) => {
    if (file.host !== host && !isShared) return false;
    if (disk) return isVersionOf(disk, world, content) && (file.isReadable || isImported(world, host, path));
    return file.isReadable && (path.includes(`-${vmid}-disk-`) || own.includes(identity));
  });
}

const isImported = (world: World, host: string, path: string): boolean =>
  poolByName(world, host, poolNameOf(path)) !== undefined;

export function isDiskLost(world: World, vmid: string): boolean {
  return !Object.keys(world.hardware.hosts).some((host) => hasDataOn(world, host, vmid));
}

export const isRunningAnywhere = (world: World, vmid: string): boolean =>
  Object.values(world.guests.running).some((guests) => vmid in guests);

/** Whether an undamaged version of a stopped VM's system disk has everything that the VM has written. */
export function hasCompleteCopy(world: World, vmid: string): boolean {
  const disk = world.startingData?.disks[vmid];
  if (!disk || isRunningAnywhere(world, vmid)) return false;
  return versionsOf(world, vmid).some(
    ({ content, isReadable }) =>
      isReadable &&
      isIntact(disk, world, vmid, content) &&
      !missingWrites(world, vmid, lastHeartbeatMsIn(world, content)),
  );
}

/** A VM's disk as its node reads it. Undefined while the node cannot reach it. */
export function readDisk(world: World, node: string, id: VolumeId) {
  const found = findGuestDisk(world, node, id);
  const content = found.ok ? found.value.plugin.content(world, node, found.value.volume) : undefined;
  if (!found.ok || content === undefined) return undefined;
  const device = volumeAt(world, node, found.value.volume.path);
  return {
    content,
    isReadable: !device || readabilityIn(world, node, device.pool)(device.volume),
    writer: device && world.zfs[node]?.writers?.[device.name],
  };
}

/** The guest's node and configuration. Undefined while the node cannot read it. */
export function locationOf(
  world: World,
  vmid: string,
): { readonly node: string; readonly config: GuestConfig } | undefined {
  const guest = locateGuest(world, vmid);
  const config = guest && guestConfig(world, guest.node, guest.type, vmid);
  return guest && config && { node: guest.node, config };
}

/** Whether the system disk that a VM is configured with lacks a part of its data, or has been made smaller. */
export function isSystemDiskDamaged(world: World, vmid: string): boolean {
  const disk = world.startingData?.disks[vmid];
  const location = disk && locationOf(world, vmid);
  const volume = location && systemVolume(world, location.node, location.config);
  const now = location && volume && readDisk(world, location.node, volume.id);
  if (!disk || !now || hasBlankDisk(world, vmid)) return false;
  return (
    !now.isReadable ||
    !isIntact(disk, world, vmid, now.content) ||
    (now.writer !== undefined && lacksAppliedWrites(world, now.content, now.writer))
  );
}

/** Whether data is lost that the VM has not missed yet, because it is stopped or has not read it. */
export function hasUnnoticedLoss(world: World, vmid: string): boolean {
  if (!world.startingData?.disks[vmid]) return false;
  return isRunningAnywhere(world, vmid) ? isSystemDiskDamaged(world, vmid) : !hasCompleteCopy(world, vmid);
}

/** Whether a copy of a VM's system disk has the operating system of that disk, and its own heartbeats. */
export function isUndamagedCopy(world: World, vmid: string, copy: string): boolean {
  const disks = storedFiles(world).filter(({ path }) => path.endsWith(`/vm-${vmid}-disk-0`));
  const system = systemPartOf(copy);
  const isComplete =
    disks.length === 0 || disks.some(({ content }) => keepsData(systemPartOf(content), system, vmid));
  return isComplete && isHeartbeatAreaIntact(copy);
}
