/** Display names and device paths of vdevs (`zpool_vdev_name()`). */
import type { LeafVdev, Vdev } from './types.ts';

/** Checks whether a vdev's path names a device under /dev rather than a regular file. */
export function isDevicePath(path: string): boolean {
  return path.startsWith('/dev/');
}

/**
 * Returns the path of a disk's first partition (`zfs_append_partition()`): `/dev/sda1`, `/dev/nvme0n1p1`,
 * `/dev/disk/by-id/…-part1`.
 */
export function partitionPath(disk: string): string {
  if (disk.startsWith('/dev/disk')) return `${disk}-part1`;
  return /\d$/.test(disk) ? `${disk}p1` : `${disk}1`;
}

/** The inverse of `partitionPath` (`zfs_strip_partition()`). */
export function diskPath(partition: string): string {
  return partition
    .replace(/-part\d+$/, '')
    .replace(/(\d)p\d+$/, '$1')
    .replace(/^(\/dev\/[a-z]+)\d+$/, '$1');
}

/** A leaf's device name without the directory and, for a whole disk, without the partition. */
export function pathName(leaf: LeafVdev): string {
  if (!isDevicePath(leaf.path)) return leaf.path;
  const path = leaf.isWholeDisk ? diskPath(leaf.path) : leaf.path;
  return path.slice(path.lastIndexOf('/') + 1);
}

function typeName(vdev: Exclude<Vdev, LeafVdev>): string {
  if (vdev.type === 'raidz') return `raidz${vdev.parity}`;
  if (vdev.type !== 'draid') return vdev.type;
  const { parity, data, spares, children } = vdev;
  return `draid${parity}:${data}d:${children.length}c:${spares}s`;
}

/**
 * A vdev's name in listings. `index` is its position in the pool or its parent. A device that was missing at import
 * is shown by its GUID.
 */
export function vdevName(vdev: Vdev, index: number): string {
  if (vdev.type !== 'leaf') return `${typeName(vdev)}-${index}`;
  return vdev.isNotPresent ? vdev.guid : pathName(vdev);
}
