/** Estimates the size of the dedup table, on disk and fully loaded in memory. */
import { allocatedBytes, deflatedBytes } from '../space/allocation.ts';
import { KIB } from '../space/rounding.ts';
import type { Pool } from '../types.ts';
import { createdGeometry, liveTopLevels } from '../vdev/tree.ts';
import { dedupStats } from './dedup-stats.ts';

/** A leaf block's size (`ddt_zap_default_bs`), capacity and compressed size. */
const LEAF = { bytes: 32 * KIB, entries: 180, storedBytes: 16 * KIB } as const;
/** Capacity and size of a block of the log that entries pass through first. Fitted to recorded pools. */
const LOG = { entries: 86, storedBytes: 12 * KIB } as const;
const SMALL = 4 * KIB;
/** Header and pointer blocks: two each for the table and the log. */
const SMALL_BLOCKS = 4;
/** The number of copies stored of each block, because the table is pool-wide metadata. */
const COPIES = 3;
/** Memory overhead besides the blocks. Fitted to recorded pools. */
const IN_CORE_BYTES = 820;

/**
 * Returns the number of leaf blocks needed for this many entries. Full leaves split in two, so it is a power of two.
 */
function leaves(entries: number): number {
  let count = 1;
  while (count * LEAF.entries < entries) count *= 2;
  return count;
}

export interface DedupTableSize {
  readonly entries: number;
  readonly onDiskBytes: number;
  readonly inCoreBytes: number;
}

export function dedupTableSize(pool: Pool): DedupTableSize {
  const entries = dedupStats(pool.onDisk ?? pool.content).total.allocated.blocks;
  const [top] = liveTopLevels(pool, 'normal');
  if (entries === 0 || !top) return { entries: 0, onDiskBytes: 0, inCoreBytes: 0 };
  const shape = createdGeometry(top);
  const stored = (bytes: number) => deflatedBytes(shape, allocatedBytes(shape, bytes)) * COPIES;
  const onDiskBytes =
    SMALL_BLOCKS * stored(SMALL) +
    leaves(entries) * stored(LEAF.storedBytes) +
    Math.ceil(entries / LOG.entries) * stored(LOG.storedBytes);
  return { entries, onDiskBytes, inCoreBytes: (leaves(entries) + 1) * LEAF.bytes + IN_CORE_BYTES };
}
