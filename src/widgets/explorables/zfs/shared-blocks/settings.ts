/** Presets and link formats of the snapshot and pool explorables. */
import {
  type BlockAction,
  POSITIONS,
  SNAPSHOTS_MAX,
} from '../../../../course/models/storage/shared-blocks.ts';
import { type SpaceDemand, TOTAL_BLOCKS } from '../../../../course/models/storage/shared-space.ts';
import { flagIn, flagToken, indices, numberIn } from '../../../ui/block-parts/link-numbers.ts';
import { actionCodec } from '../../../ui/controls/action-log.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

const write = (...positions: readonly number[]) => positions.map((at) => ['write', at] as const);

export const SNAPSHOT_PRESETS = {
  changed: [['snapshot'], ...write(1, 2)],
  twice: [['snapshot'], ['snapshot'], ...write(1, 2)],
  full: [['snapshot'], ...write(0, 1, 2, 3, 4, 5), ['snapshot'], ...write(0, 1, 2, 3, 4)],
  clone: [['snapshot'], ['clone'], ['write-clone', 4]],
  send: [['snapshot'], ['send'], ...write(1, 4), ['snapshot'], ['send']],
} as const satisfies Record<string, readonly BlockAction[]>;

export const snapshotCodec = actionCodec<BlockAction>('shared-blocks-snapshots', SNAPSHOT_PRESETS.changed, [
  ...(['snapshot', 'delete', 'rollback', 'clone', 'destroy-clone', 'send'] as const).map(
    (name) => [name] as const,
  ),
  ...POSITIONS.flatMap((_, at) => [['write', at] as const, ['write-clone', at] as const]),
  ...indices(SNAPSHOTS_MAX).map((at) => ['destroy', at] as const),
]);

const logs: SpaceDemand = { home: 2, var: 12, db: 5, hasQuota: false, hasReservation: false };

export const POOL_PRESETS = {
  logs,
  runaway: { ...logs, var: TOTAL_BLOCKS },
  quota: { ...logs, var: TOTAL_BLOCKS, hasQuota: true },
} satisfies Record<string, SpaceDemand>;

export const poolCodec: SettingsCodec<SpaceDemand> = {
  id: 'shared-blocks-pool',
  initial: logs,
  encode: (demand) => ({
    home: String(demand.home),
    var: String(demand.var),
    db: String(demand.db),
    quota: flagToken(demand.hasQuota),
    reserve: flagToken(demand.hasReservation),
  }),
  decode: (fields) => {
    const size = (name: string) => numberIn(fields, name, indices(TOTAL_BLOCKS + 1));
    const [home, varSize, db] = [size('home'), size('var'), size('db')];
    const [hasQuota, hasReservation] = [flagIn(fields, 'quota'), flagIn(fields, 'reserve')];
    if (home === null || varSize === null || db === null || hasQuota === null || hasReservation === null)
      return null;
    return { home, var: varSize, db, hasQuota, hasReservation };
  },
};
