/** Tracks reads per file or volume. `arc.ts` derives the size of the read cache (ARC) from these records. */
import { byteLength } from '../os/files/content.ts';
import { arcLimits } from './arc-limits.ts';
import { physicalBirthTxg, type StoredObject } from './blocks/types.ts';
import type { Dataset } from './dataset-types.ts';
import { zfsOf } from './pool-state.ts';
import type { ArcAccesses, ObjectReads, Pool, PoolReads, ZfsWorld } from './types.ts';

const NO_ACCESSES: ArcAccesses = { recent: 0, frequent: 0, misses: 0 };

/** Default for a pool that was created rather than imported: all its data counts as recently written. */
const ALL_WRITTEN_HERE: PoolReads = { sinceTxg: 0, objects: {} };

export function readsOf(pool: Pool): PoolReads {
  return pool.reads ?? ALL_WRITTEN_HERE;
}

/** Returns the read record of a file or volume. */
export function objectReadsOf(pool: Pool, { guid }: Pick<Dataset, 'guid'>, { id }: StoredObject) {
  return readsOf(pool).objects[`${guid}/${id}`];
}

export function accessesOf(world: ZfsWorld, host: string): ArcAccesses {
  return zfsOf(world, host)?.arcAccesses ?? NO_ACCESSES;
}

/** Whether the object's first block was written since the import, or the object was read up to `to`. */
function isInMemory(pool: Pool, mark: ObjectReads | undefined, { runs: [first] }: StoredObject, to: number) {
  const isNew = first === undefined || physicalBirthTxg(first) > readsOf(pool).sinceTxg;
  return isNew || to <= (mark?.upToBytes ?? 0);
}

/** Records a read of bytes [from, to) of a file or volume. The next read is a cache hit if the ARC is large enough. */
export function recordRead(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  dataset: Pick<Dataset, 'guid'>,
  object: StoredObject,
  from = 0,
  to = byteLength(object.content),
): void {
  const zfs = zfsOf(world, host);
  if (!zfs || to <= from) return;
  const mark = objectReadsOf(pool, dataset, object);
  const isHit = isInMemory(pool, mark, object, to) && to <= arcLimits(world, host).maxBytes;
  const found = !isHit ? 'misses' : mark?.isFrequent ? 'frequent' : 'recent';
  const before = accessesOf(world, host);
  zfs.arcAccesses = { ...before, [found]: before[found] + Math.ceil((to - from) / object.blockBytes) };
  const seenBytes = mark?.upToBytes ?? 0;
  // Only the contiguous prefix is tracked: isolated reads in the middle of a volume are negligible.
  const upToBytes = from <= seenBytes ? Math.max(seenBytes, to) : seenBytes;
  pool.reads ??= { sinceTxg: 0, objects: {} };
  pool.reads.objects[`${dataset.guid}/${object.id}`] = { upToBytes, isFrequent: isHit };
}

/** Marks all of the pool's data as uncached, after an import. */
export function resetReads(pool: Pool): void {
  pool.reads = { sinceTxg: pool.txg, objects: {} };
}
