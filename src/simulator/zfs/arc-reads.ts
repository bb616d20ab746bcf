/** What is read leaves one mark for its file or volume: from these the size of the read cache (`arc.ts`) is worked out. */
import { byteLength } from '../os/files/content.ts';
import { arcLimits } from './arc-limits.ts';
import { type StoredObject, writtenTxg } from './blocks/types.ts';
import type { Dataset } from './dataset-types.ts';
import { zfsOf } from './pool-state.ts';
import type { ArcAccesses, ObjectReads, Pool, PoolReads, ZfsWorld } from './types.ts';

const NO_ACCESSES: ArcAccesses = { recent: 0, frequent: 0, misses: 0 };

/** Of a pool that was made here: all that is in it was written since. */
const ALL_WRITTEN_HERE: PoolReads = { sinceTxg: 0, objects: {} };

export function readsOf(pool: Pool): PoolReads {
  return pool.reads ?? ALL_WRITTEN_HERE;
}

/** What is known of the reads of a file or volume. */
export function markOf(pool: Pool, { guid }: Pick<Dataset, 'guid'>, { id }: StoredObject) {
  return readsOf(pool).objects[`${guid}/${id}`];
}

export function accessesOf(world: ZfsWorld, host: string): ArcAccesses {
  return zfsOf(world, host)?.arcAccesses ?? NO_ACCESSES;
}

/** Was its beginning written, or read that far, since the import? */
function isInMemory(pool: Pool, mark: ObjectReads | undefined, { runs: [first] }: StoredObject, to: number) {
  const isNew = first === undefined || writtenTxg(first) > readsOf(pool).sinceTxg;
  return isNew || to <= (mark?.upToBytes ?? 0);
}

/** Bytes [from, to) of a file or volume were read: the next time they come from memory, if the cache can hold so much. */
export function noteRead(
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
  const mark = markOf(pool, dataset, object);
  const isHit = isInMemory(pool, mark, object, to) && to <= arcLimits(world, host).maxBytes;
  const found = !isHit ? 'misses' : mark?.isFrequent ? 'frequent' : 'recent';
  const before = accessesOf(world, host);
  zfs.arcAccesses = { ...before, [found]: before[found] + Math.ceil((to - from) / object.blockBytes) };
  const seenBytes = mark?.upToBytes ?? 0;
  // What lies apart, in the middle of a volume, is too little to count.
  const upToBytes = from <= seenBytes ? Math.max(seenBytes, to) : seenBytes;
  pool.reads ??= { sinceTxg: 0, objects: {} };
  pool.reads.objects[`${dataset.guid}/${object.id}`] = { upToBytes, isFrequent: isHit };
}

/** The pool was imported: nothing of it is in memory. */
export function forgetReads(pool: Pool): void {
  pool.reads = { sinceTxg: pool.txg, objects: {} };
}
