/** A dataset with snapshots, a clone and a replica. A block is identified by its position and its birth TXG. */

export const POSITIONS = ['A', 'B', 'C', 'D', 'E', 'F'] as const;
export const POOL_BLOCKS = 16;
export const SNAPSHOTS_MAX = 3;

/** The birth TXG of the block at each position; 0 where the data was deleted. */
export type Births = readonly number[];

export interface Snapshot {
  readonly number: number;
  readonly txg: number;
  readonly births: Births;
  readonly isSent: boolean;
}

export type BlockAction =
  | readonly ['write' | 'write-clone' | 'destroy', index: number]
  | readonly ['snapshot' | 'delete' | 'rollback' | 'clone' | 'destroy-clone' | 'send'];

export type BlockEvent =
  | { readonly kind: 'created' | 'cloned' | 'rolled-back' | 'deleted' | 'destroyed' }
  | { readonly kind: 'written'; readonly wasEmpty: boolean }
  | { readonly kind: 'full' | 'too-many' | 'no-snapshot' | 'has-clone' | 'up-to-date' | 'none' }
  | { readonly kind: 'sent'; readonly base: Snapshot | undefined; readonly blocks: Births };

export interface BlockPool {
  readonly txg: number;
  readonly dataset: Births;
  /** The dataset's snapshots, oldest first. */
  readonly snapshots: readonly Snapshot[];
  readonly snapshotsTaken: number;
  /** The blocks of the clone, if there is one. Its origin is the oldest snapshot. */
  readonly clone: Births | undefined;
  readonly replica: Snapshot | undefined;
  readonly event: BlockEvent;
  /** How many blocks the last action allocated (positive) or freed (negative). */
  readonly growth: number;
}

export const NEW_POOL: BlockPool = {
  txg: 1,
  dataset: POSITIONS.map(() => 1),
  snapshots: [],
  snapshotsTaken: 0,
  clone: undefined,
  replica: undefined,
  event: { kind: 'none' },
  growth: 0,
};

export function countBlocks(...owners: readonly (Births | undefined)[]): number {
  const ids = owners.flatMap((births = []) => births.flatMap((txg, at) => (txg ? `${at}/${txg}` : [])));
  return new Set(ids).size;
}

/** The space figures of `zfs list -o space`, in blocks. */
export function spaceOf({ dataset, snapshots, clone }: BlockPool) {
  const held = snapshots.map(({ births }) => births);
  const byDataset = countBlocks(dataset);
  const withSnapshots = countBlocks(dataset, ...held);
  const total = countBlocks(dataset, ...held, clone);
  return {
    byDataset,
    bySnapshots: withSnapshots - byDataset,
    byClone: total - withSnapshots,
    total,
    /** USED of each snapshot: the blocks that neither the dataset nor another snapshot refers to. */
    unique: held.map((_, at) => withSnapshots - countBlocks(dataset, ...held.toSpliced(at, 1))),
  };
}

/**
 * Sends the newest snapshot to the replica. Like `zfs send -i`, it selects blocks by birth TXG alone; without a
 * common snapshot it sends all of them.
 */
function send({ snapshots }: BlockPool, newest: Snapshot): Partial<BlockPool> {
  if (newest.isSent) return { event: { kind: 'up-to-date' } };
  const base = snapshots.findLast(({ isSent }) => isSent);
  const blocks = newest.births.map((txg) => (txg > (base?.txg ?? 0) ? txg : 0));
  return {
    snapshots: snapshots.with(-1, { ...newest, isSent: true }),
    replica: newest,
    event: { kind: 'sent', base, blocks },
  };
}

const written = (births: Births, at: number): BlockEvent => ({ kind: 'written', wasEmpty: births[at] === 0 });

function changesOf(pool: BlockPool, action: BlockAction): Partial<BlockPool> {
  const { dataset, snapshots, clone } = pool;
  const txg = pool.txg + 1;
  const newest = snapshots.at(-1);
  switch (action[0]) {
    case 'write':
      return { txg, dataset: dataset.with(action[1], txg), event: written(dataset, action[1]) };
    case 'write-clone':
      return clone ? { txg, clone: clone.with(action[1], txg), event: written(clone, action[1]) } : {};
    case 'delete':
      return { dataset: dataset.map(() => 0), event: { kind: 'deleted' } };
    case 'destroy-clone':
      return { clone: undefined, event: { kind: 'destroyed' } };
    case 'destroy':
      if (action[1] === 0 && clone) return { event: { kind: 'has-clone' } };
      return { snapshots: snapshots.toSpliced(action[1], 1), event: { kind: 'destroyed' } };
    case 'snapshot': {
      if (snapshots.length === SNAPSHOTS_MAX) return { event: { kind: 'too-many' } };
      const number = pool.snapshotsTaken + 1;
      const snapshot = { number, txg: pool.txg, births: dataset, isSent: false };
      return { snapshots: [...snapshots, snapshot], snapshotsTaken: number, event: { kind: 'created' } };
    }
    default:
      if (!newest) return { event: { kind: 'no-snapshot' } };
      if (action[0] === 'rollback') return { dataset: newest.births, event: { kind: 'rolled-back' } };
      if (action[0] === 'clone') return { clone: clone ?? snapshots[0]?.births, event: { kind: 'cloned' } };
      return send(pool, newest);
  }
}

export function applyToPool(pool: BlockPool, action: BlockAction): BlockPool {
  const before = spaceOf(pool).total;
  const next: BlockPool = { ...pool, event: { kind: 'none' }, ...changesOf(pool, action) };
  // Copy-on-write needs a free block even if the old one is released afterwards.
  if (next.event.kind === 'written' && before === POOL_BLOCKS)
    return { ...pool, event: { kind: 'full' }, growth: 0 };
  return { ...next, growth: spaceOf(next).total - before };
}
