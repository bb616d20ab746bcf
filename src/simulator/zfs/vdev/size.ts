/** Calculates the size of a top-level vdev from its devices, and updates it when they shrink or grow. */
import { metaslabBytes, topLevelBytes } from '../space/metaslabs.ts';
import { exponentOf, roundDown } from '../space/rounding.ts';
import { DRAID_RESERVE } from './draid.ts';
import { isUsable } from './state.ts';
import { layoutOf } from './tree.ts';
import type { TopLevel, Vdev } from './types.ts';

/** Bytes of the vdev's smallest usable device; undefined if it has none. */
function smallestDevice(vdev: Vdev): number | undefined {
  if (vdev.type === 'leaf') return isUsable(vdev) ? vdev.deviceBytes : undefined;
  const sizes = vdev.children.flatMap((child) => smallestDevice(child) ?? []);
  return sizes.length === 0 ? undefined : Math.min(...sizes);
}

/**
 * Returns the number of members that contribute to the size. A disk that is still being added by a RAID-Z expansion
 * is not counted.
 */
function countedDisks(top: Pick<TopLevel, 'vdev' | 'createdDisks' | 'widths'>): number {
  if (top.vdev.type !== 'raidz') return top.vdev.type === 'leaf' ? 1 : top.vdev.children.length;
  return top.widths.at(-1)?.disks ?? top.createdDisks;
}

/**
 * Returns the vdev's raw size, based on its smallest usable device (`vdev_mirror_open()`, `vdev_raidz_open()`,
 * `vdev_draid_open()`). Returns 0 if no device is usable.
 */
export function rawVdevBytes(top: Pick<TopLevel, 'vdev' | 'ashift' | 'createdDisks' | 'widths'>): number {
  const memberBytes = smallestDevice(top.vdev);
  if (memberBytes === undefined) return 0;
  const shape = { layout: layoutOf(top.vdev), disks: countedDisks(top), sectorBytes: 2 ** top.ashift };
  return topLevelBytes({ ...shape, memberBytes });
}

/** Minimum size of a member: its share of the whole metaslabs (`vdev_get_min_asize()`). */
export function minMemberBytes(top: TopLevel): number {
  const whole = roundDown(top.spaceBytes, 2 ** top.metaslabShift);
  if (top.vdev.type === 'raidz') return Math.ceil(whole / countedDisks(top));
  if (top.vdev.type !== 'draid') return whole;
  const { children, spares } = top.vdev;
  return DRAID_RESERVE + Math.ceil(whole / (children.length - spares));
}

/** Base-2 logarithm of the metaslab size for a new vdev of this size. */
export function metaslabShiftOf(bytes: number): number {
  return exponentOf(metaslabBytes(bytes));
}

/** Returns the vdev with its current device sizes, without expanding it. */
export function refreshVdevSize(top: TopLevel): TopLevel {
  const largestBytes = rawVdevBytes(top);
  const isWhole = top.vdev.type === 'leaf' ? isUsable(top.vdev) : top.vdev.children.every(isUsable);
  const spaceBytes = isWhole && largestBytes < top.spaceBytes ? Math.max(largestBytes, 0) : top.spaceBytes;
  return largestBytes === top.largestBytes && spaceBytes === top.spaceBytes
    ? top
    : { ...top, largestBytes, spaceBytes };
}

/** Returns the vdev expanded to fill its devices, with more metaslabs of the same size (`vdev_expand()`). */
export function expandVdev(top: TopLevel): TopLevel {
  const measured = refreshVdevSize(top);
  if (measured.largestBytes <= measured.spaceBytes) return measured;
  const spaceBytes = measured.largestBytes;
  return { ...measured, spaceBytes, metaslabs: Math.floor(spaceBytes / 2 ** top.metaslabShift) };
}
