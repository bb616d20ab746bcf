/** How much memory the mapping of a removed vdev would take. */

import { freeWithin, metaslabsInUse } from '../space/metaslab-search.ts';
import { normaliseRanges, type Ranges, subtractRanges } from '../space/ranges.ts';
import { KIB, MIB } from '../space/rounding.ts';
import { usedSpace } from '../space/used-space.ts';
import type { Pool } from '../types.ts';
import type { TopLevel } from '../vdev/types.ts';

/** One entry of the mapping: a source, and a place to go to. */
export const MAPPING_BYTES = 24;
/** Most that is copied in one piece (`zfs_remove_max_segment`). */
export const LONGEST_SEGMENT = 16 * MIB;
/** Gaps up to this are copied along (`vdev_removal_max_span`). */
export const LONGEST_GAP = 32 * KIB;

/** How many pieces this is copied in: short gaps are copied along, and nothing is longer than a segment may be. */
export function copiedPieces(used: Ranges): number {
  let pieces = 0;
  let from = 0;
  let end = Number.NEGATIVE_INFINITY;
  for (const range of used) {
    const isOneMore = range.from - end > LONGEST_GAP || range.to - from > LONGEST_SEGMENT;
    if (isOneMore) pieces += Math.ceil((range.to - range.from) / LONGEST_SEGMENT);
    if (isOneMore)
      from = range.from + Math.floor((range.to - range.from - 1) / LONGEST_SEGMENT) * LONGEST_SEGMENT;
    end = range.to;
  }
  return pieces;
}

/**
 * Bytes of the mapping as `zpool remove -n` estimates them: an entry for each long free stretch of metaslabs that were
 * written to, and for each full segment of what is allocated, short gaps included.
 */
export function estimatedMappingBytes(pool: Pool, top: TopLevel): number {
  const size = 2 ** top.metaslabShift;
  const used = normaliseRanges(usedSpace(pool).get(top.id) ?? []);
  let entries = 0;
  let toCopy = used.reduce((sum, { from, to }) => sum + to - from, 0);
  for (const number of metaslabsInUse(top, used)) {
    const space = { from: number * size, to: (number + 1) * size };
    for (const { from, to } of subtractRanges([space], freeWithin(used, space))) {
      if (to - from < LONGEST_GAP / 2) toCopy += to - from;
      else entries++;
    }
  }
  return (entries + Math.floor(toCopy / LONGEST_SEGMENT)) * MAPPING_BYTES;
}
