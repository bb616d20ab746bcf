/** Estimates the memory needed for the indirect mapping of a removed vdev. */

import { freeWithin, metaslabsInUse } from '../space/metaslab-search.ts';
import { normaliseRanges, type Ranges, subtractRanges } from '../space/ranges.ts';
import { KIB, MIB } from '../space/rounding.ts';
import { usedSpace } from '../space/used-space.ts';
import type { Pool } from '../types.ts';
import type { TopLevel } from '../vdev/types.ts';

/** Size of one mapping entry, which holds a source offset and a destination address. */
export const MAPPING_ENTRY_BYTES = 24;
/** Largest segment copied at once (`zfs_remove_max_segment`). */
export const MAX_SEGMENT_BYTES = 16 * MIB;
/** Largest free gap that a copied segment may span (`vdev_removal_max_span`). */
export const MAX_GAP_BYTES = 32 * KIB;

/**
 * Counts the segments needed to copy the allocated ranges, merging across small gaps and splitting at the maximum
 * size.
 */
export function countCopySegments(used: Ranges): number {
  let segments = 0;
  let from = 0;
  let end = Number.NEGATIVE_INFINITY;
  for (const range of used) {
    const startsSegment = range.from - end > MAX_GAP_BYTES || range.to - from > MAX_SEGMENT_BYTES;
    if (startsSegment) segments += Math.ceil((range.to - range.from) / MAX_SEGMENT_BYTES);
    if (startsSegment)
      from = range.from + Math.floor((range.to - range.from - 1) / MAX_SEGMENT_BYTES) * MAX_SEGMENT_BYTES;
    end = range.to;
  }
  return segments;
}

/**
 * The mapping's size as `zpool remove -n` estimates it: one entry per large free range in used metaslabs, plus one
 * per full segment of allocated data, small gaps included.
 */
export function estimatedMappingBytes(pool: Pool, top: TopLevel): number {
  const size = 2 ** top.metaslabShift;
  const used = normaliseRanges(usedSpace(pool).get(top.id) ?? []);
  let entries = 0;
  let toCopy = used.reduce((sum, { from, to }) => sum + to - from, 0);
  for (const number of metaslabsInUse(top, used)) {
    const space = { from: number * size, to: (number + 1) * size };
    for (const { from, to } of subtractRanges([space], freeWithin(used, space))) {
      if (to - from < MAX_GAP_BYTES / 2) toCopy += to - from;
      else entries++;
    }
  }
  return (entries + Math.floor(toCopy / MAX_SEGMENT_BYTES)) * MAPPING_ENTRY_BYTES;
}
