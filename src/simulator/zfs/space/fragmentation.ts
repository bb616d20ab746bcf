/** Computes FRAG, the fragmentation of free space, not of files (`zfs_frag_table` and `metaslab_fragmentation()`). */
import { lengthOf, type Ranges } from './ranges.ts';

/** Fragmentation in percent by size of the free range, doubling from 512 bytes. Larger ranges count as 0. */
const BY_POWER = [100, 99, 97, 93, 88, 83, 77, 71, 64, 57, 50, 43, 36, 29, 23, 17, 12, 7, 3, 1, 0] as const;
const SMALLEST = 512;

function percentOf(bytes: number): number {
  let power = 0;
  while (SMALLEST * 2 ** (power + 1) <= bytes) power++;
  return BY_POWER[power] ?? 0;
}

/** Fragmentation of free space in percent, 0 for no free space at all. */
export function fragmentation(free: Ranges): number {
  const total = free.reduce((sum, { from, to }) => sum + to - from, 0);
  if (total === 0) return 0;
  const weighted = free.reduce((sum, { from, to }) => sum + (to - from) * percentOf(to - from), 0);
  return Math.floor(weighted / total);
}

/**
 * FRAG of a vdev in percent: the mean of its metaslabs, weighted by their free space (`metaslab_group_fragmentation()`
 * since February 2025). The last gaps of a full metaslab therefore hardly count.
 * @param written free ranges of each metaslab that was written to.
 * @param untouchedBytes size of the other metaslabs, which count as 0.
 */
export function meanFragmentation(written: readonly Ranges[], untouchedBytes: number): number {
  const freeBytes = written.reduce((sum, free) => sum + lengthOf(free), untouchedBytes);
  if (freeBytes === 0) return 0;
  return Math.floor(written.reduce((sum, free) => sum + fragmentation(free) * lengthOf(free), 0) / freeBytes);
}

/** The number of parallel allocators (`spa_num_allocators`). */
const ALLOCATORS = 4;
/** Each allocator keeps a metaslab open for each of up to three copies of a block. */
const OPEN_METASLABS = 3 * ALLOCATORS;

/**
 * A lower bound for a vdev's FRAG, in percent. OpenZFS fills several metaslabs at once, while the simulator fills one
 * after the other and so keeps its free space in one piece. This estimate of the difference is fitted to the
 * recordings; it matters only when few metaslabs are free.
 */
export function minFragmentation(allocatedBytes: number, freeBytes: number, metaslabBytes: number): number {
  const openBytes = Math.min(allocatedBytes, freeBytes, ALLOCATORS * metaslabBytes);
  return openBytes <= 0 ? 0 : Math.floor((percentOf(openBytes / OPEN_METASLABS) * openBytes) / freeBytes);
}
