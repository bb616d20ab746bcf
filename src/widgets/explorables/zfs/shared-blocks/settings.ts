/** Presets and link formats of the snapshot and pool explorables. */
import {
  type BlockAction,
  type BlockPool,
  POSITIONS,
  SNAPSHOTS_MAX,
  spaceOf,
} from '#course/models/storage/shared-blocks.ts';
import { inPool, onPartitions, type SpaceDemand, TOTAL_BLOCKS } from '#course/models/storage/shared-space.ts';
import { actionCodec, flag, indices, type LinkFields, linkCodec, whole } from '../../../authoring.ts';

const write = (...positions: readonly number[]) => positions.map((at) => ['write', at] as const);

export const SNAPSHOT_PRESETS = {
  changed: [['snapshot'], ...write(1, 2)],
  twice: [['snapshot'], ['snapshot'], ...write(1, 2)],
  full: [['snapshot'], ...write(0, 1, 2, 3, 4, 5), ['snapshot'], ...write(0, 1, 2, 3, 4)],
  clone: [['snapshot'], ['clone'], ['write-clone', 4]],
  send: [['snapshot'], ['send'], ...write(1, 4), ['snapshot'], ['send']],
} as const satisfies Record<string, readonly BlockAction[]>;

export const snapshotCodec = {
  ...actionCodec<BlockAction>('shared-blocks-snapshots', SNAPSHOT_PRESETS.changed, [
    ...(['snapshot', 'delete', 'rollback', 'clone', 'destroy-clone', 'send'] as const).map(
      (name) => [name] as const,
    ),
    ...POSITIONS.flatMap((_, at) => [['write', at] as const, ['write-clone', at] as const]),
    ...indices(SNAPSHOTS_MAX).map((at) => ['destroy', at] as const),
  ]),
  opening: [],
};

/**
 * Returns the answer to the snapshot question: the pool's used space in GiB. Undefined until two blocks have been
 * overwritten after a snapshot.
 */
export function snapshotOutcome(pool: BlockPool) {
  const { byDataset, bySnapshots, total } = spaceOf(pool);
  return !pool.clone && byDataset === POSITIONS.length && bySnapshots === 2 ? String(total) : undefined;
}

const logs: SpaceDemand = { home: 2, var: 12, db: 5, hasQuota: false, hasReservation: false };

export const POOL_PRESETS = {
  logs,
  runaway: { ...logs, var: TOTAL_BLOCKS },
  quota: { ...logs, var: TOTAL_BLOCKS, hasQuota: true },
} satisfies Record<string, SpaceDemand>;

const POOL_FIELDS: LinkFields<SpaceDemand> = {
  home: whole(0, TOTAL_BLOCKS),
  var: whole(0, TOTAL_BLOCKS),
  db: whole(0, TOTAL_BLOCKS),
  hasQuota: ['quota', flag('1', '0')],
  hasReservation: ['reserve', flag('1', '0')],
};

export const poolCodec = {
  ...linkCodec('shared-blocks-pool', logs, POOL_FIELDS, { defaults: {} }),
  opening: { ...logs, var: 4 },
};

/**
 * Returns the answer to the pool question: whether the database runs out of space only in the pool, or on fixed
 * partitions too. Undefined until the growth of /var alone leaves it too little space in the pool.
 */
export function poolOutcome(demand: SpaceDemand) {
  if (demand.home !== logs.home || demand.db !== logs.db || inPool(demand).db === demand.db) return undefined;
  return onPartitions(demand).db < demand.db ? 'both' : 'pool';
}
