/** Allocates new addresses for the blocks of a vdev that is being removed. */

import { allReachableRuns } from '../blocks/owners.ts';
import type { BlockRun } from '../blocks/types.ts';
import { Allocator, type BlockRequest } from '../space/allocator.ts';
import type { Pool } from '../types.ts';
import type { AllocationClass, TopLevel } from '../vdev/types.ts';
import { MAX_GAP_BYTES, MAX_SEGMENT_BYTES } from './removal-size.ts';

/** Consecutive blocks of equal size on the removed vdev. */
interface Extent {
  readonly offset: number;
  readonly blockBytes: number;
  readonly count: number;
}

/** A range of the removed vdev and its new address. Blocks are never split. */
export interface Mapping {
  readonly from: number;
  readonly to: number;
  readonly vdev: number;
  readonly offset: number;
}

function end({ offset, blockBytes, count }: Extent): number {
  return offset + blockBytes * count;
}

/** The vdev's allocated extents in address order, without overlaps. */
function extentsOn(runs: Iterable<BlockRun>, vdev: number): readonly Extent[] {
  const all: Extent[] = [];
  for (const { dvas, count } of runs) {
    for (const { vdev: id, offset, allocatedBytes } of dvas) {
      if (id === vdev) all.push({ offset, blockBytes: allocatedBytes, count });
    }
  }
  all.sort((a, b) => a.offset - b.offset || b.count - a.count);
  const once: Extent[] = [];
  let covered = 0;
  for (const extent of all) {
    const skipped = Math.max(0, Math.ceil((covered - extent.offset) / extent.blockBytes));
    if (skipped >= extent.count) continue;
    const offset = extent.offset + skipped * extent.blockBytes;
    once.push({ ...extent, offset, count: extent.count - skipped });
    covered = end(extent);
  }
  return once;
}

/** Splits an extent at block boundaries into pieces of at most `maxBytes`. */
function cutExtent(extent: Extent, maxBytes: number): readonly Extent[] {
  const { blockBytes, count, offset } = extent;
  const perPiece = Math.max(1, Math.floor(maxBytes / blockBytes));
  return Array.from({ length: Math.ceil(count / perPiece) }, (_, piece) => ({
    blockBytes,
    offset: offset + piece * perPiece * blockBytes,
    count: Math.min(perPiece, count - piece * perPiece),
  }));
}

/** Groups neighbouring extents into segments that are copied together. */
function segmentsOf(extents: readonly Extent[], maxBytes: number): readonly (readonly Extent[])[] {
  const segments: Extent[][] = [];
  for (const piece of extents.flatMap((extent) => cutExtent(extent, maxBytes))) {
    const open = segments.at(-1);
    const [first, last] = [open?.[0], open?.at(-1)];
    const fits =
      first && last && piece.offset - end(last) <= MAX_GAP_BYTES && end(piece) - first.offset <= maxBytes;
    if (open && fits) open.push(piece);
    else segments.push([piece]);
  }
  return segments;
}

const REQUEST_CLASS: Record<AllocationClass, BlockRequest['allocationClass']> = {
  normal: 'data',
  log: 'data',
  special: 'metadata',
  dedup: 'dedup',
};

function allocateSegments(
  allocator: Allocator,
  extents: readonly Extent[],
  allocationClass: BlockRequest['allocationClass'],
  maxBytes: number,
): readonly Mapping[] | undefined {
  const mappings: Mapping[] = [];
  for (const segment of segmentsOf(extents, maxBytes)) {
    const [first, last] = [segment[0], segment.at(-1)];
    if (!first || !last) continue;
    const [from, to] = [first.offset, end(last)];
    const request = { first: 0, count: 1, logicalBytes: to - from, physicalBytes: to - from, copies: 1 };
    const dva = allocator.allocate({ ...request, allocationClass })?.[0]?.dvas[0];
    const parts = dva ? [{ from, to, vdev: dva.vdev, offset: dva.offset }] : undefined;
    const isSingleBlock = segment.length === 1 && first.count === 1;
    const found =
      parts ??
      (isSingleBlock ? undefined : allocateSegments(allocator, segment, allocationClass, maxBytes / 2));
    if (!found) return undefined;
    mappings.push(...found);
  }
  return mappings;
}

/** Allocates space on the other vdevs for all of this vdev's blocks; undefined if they do not fit. */
export function mapVdev(
  pool: Pool,
  top: TopLevel,
): { readonly mappings: readonly Mapping[]; readonly position: Pool['allocation'] } | undefined {
  const allocator = new Allocator(pool, pool.txg + 1);
  const extents = extentsOn(allReachableRuns(pool), top.id);
  const mappings = allocateSegments(
    allocator,
    extents,
    REQUEST_CLASS[top.allocationClass],
    MAX_SEGMENT_BYTES,
  );
  return mappings && { mappings, position: allocator.position };
}
