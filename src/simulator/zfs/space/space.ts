/** Raw space of a pool and its top-level vdevs, as shown by `zpool list`. */
import { isEnabled } from '../features.ts';
import type { Pool } from '../types.ts';
import { createdGeometry, liveTopLevels } from '../vdev/tree.ts';
import type { TopLevel } from '../vdev/types.ts';
import { meanFragmentation, minFragmentation } from './fragmentation.ts';
import { freeWithin } from './metaslab-search.ts';
import { type Metaslabs, metaslabSpace } from './metaslabs.ts';
import { type PoolSpace, spaceOfVdevs } from './pool-space.ts';
import { lengthOf, type Ranges, subtractRanges } from './ranges.ts';
import { roundDown } from './rounding.ts';
import { usedSpace } from './used-space.ts';

export interface RawSpace {
  readonly sizeBytes: number;
  readonly allocatedBytes: number;
  readonly freeBytes: number;
  /** The allocated share of the size in percent, rounded down. */
  readonly capacity: number;
  /**
   * The fragmentation of free space in percent (see `fragmentation.ts`). Undefined if the pool's space maps have no
   * histograms (`ZFS_FRAG_INVALID`).
   */
  readonly fragmentation: number | undefined;
  /** Space that `zpool online -e` would add. */
  readonly expandableBytes: number;
}

function metaslabsOfTop(top: TopLevel): Metaslabs {
  return metaslabSpace(createdGeometry(top), top.metaslabs, 2 ** top.metaslabShift);
}

/** SIZE, slop and usable space of an existing pool, in bytes. */
export function livePoolSpace(pool: Pool): PoolSpace {
  return spaceOfVdevs(
    liveTopLevels(pool, 'normal', 'special', 'dedup').map((top) => ({
      created: createdGeometry(top),
      metaslabs: metaslabsOfTop(top),
      holds: top.allocationClass === 'normal' ? 'data' : 'metadata',
    })),
    pool.slopShift,
  );
}

/**
 * Bytes in whole metaslabs that expanding the vdev would add. Negative for a vdev that could not be opened, which is
 * displayed as a huge unsigned number.
 */
function expandableBytes({ metaslabShift, largestBytes, spaceBytes }: TopLevel): number {
  return roundDown(largestBytes - spaceBytes, 2 ** metaslabShift);
}

function hasHistograms({ features }: Pool): boolean {
  return isEnabled(features, 'spacemap_histogram');
}

/**
 * A vdev's fragmentation in percent. An empty metaslab that the allocator has not passed counts as never written to.
 */
function fragmentationOf(pool: Pool, top: TopLevel, used: Ranges): number {
  const size = 2 ** top.metaslabShift;
  const free = subtractRanges([{ from: 0, to: top.metaslabs * size }], used);
  const cursor = pool.allocation.cursors[`${top.id}.0`] ?? 0;
  const reached = Math.ceil(Math.max(cursor, used.at(-1)?.to ?? 0) / size);
  const perMetaslab = Array.from({ length: Math.min(reached, top.metaslabs) }, (_, number) =>
    freeWithin(free, { from: number * size, to: (number + 1) * size }),
  );
  const written = perMetaslab.filter(
    (freeRanges, number) => lengthOf(freeRanges) < size || number * size < cursor,
  );
  return Math.max(
    meanFragmentation(written, (top.metaslabs - written.length) * size),
    minFragmentation(lengthOf(used), lengthOf(free), size),
  );
}

function rawSpace(
  sizeBytes: number,
  allocatedBytes: number,
  fragmentation: number | undefined,
  expandable: number,
): RawSpace {
  return {
    sizeBytes,
    allocatedBytes,
    freeBytes: sizeBytes - allocatedBytes,
    capacity: sizeBytes === 0 ? 0 : Math.floor((allocatedBytes * 100) / sizeBytes),
    fragmentation,
    expandableBytes: expandable,
  };
}

/** Raw space of one top-level vdev. A log vdev has no permanent allocations. */
export function topLevelSpace(pool: Pool, top: TopLevel): RawSpace {
  const used = usedSpace(pool).get(top.id) ?? [];
  const { totalBytes } = metaslabsOfTop(top);
  const fragmentation = hasHistograms(pool) ? fragmentationOf(pool, top, used) : undefined;
  return rawSpace(totalBytes, lengthOf(used), fragmentation, expandableBytes(top));
}

/** Sums the pool's data, special and dedup vdevs. FRAG covers only data vdevs (`metaslab_class_fragmentation()`). */
export function poolRawSpace(pool: Pool): RawSpace {
  const used = usedSpace(pool);
  let [size, allocated, expandable] = [0, 0, 0];
  let [dataSize, fragmented] = [0, 0];
  for (const top of liveTopLevels(pool, 'normal', 'special', 'dedup')) {
    const own = used.get(top.id) ?? [];
    const { totalBytes } = metaslabsOfTop(top);
    size += totalBytes;
    allocated += lengthOf(own);
    expandable += expandableBytes(top);
    if (top.allocationClass !== 'normal') continue;
    dataSize += totalBytes;
    fragmented += fragmentationOf(pool, top, own) * totalBytes;
  }
  const fragmentation = dataSize === 0 ? 0 : Math.floor(fragmented / dataSize);
  return rawSpace(size, allocated, hasHistograms(pool) ? fragmentation : undefined, expandable);
}
