/** The input of the `zpool remove` check, as plain data: a pool's rows and its current condition. */
import type { OpenZfsVersion } from '../../../simulator/zfs/types.ts';
import { diskCatalogue } from '../pool-design/design.ts';
import type { VdevKind } from '../pool-design/edit.ts';
import type { Purpose } from '../pool-design/purpose.ts';
import { MAX_USED, type PoolRows, type VdevRow } from '../pool-design/rows.ts';

export interface CaseRow extends VdevRow {
  readonly purpose: Purpose;
  readonly ashift: number;
}

/** Conditions that block a removal even if the layout allows it. */
export const troubles = ['none', 'missing-disk', 'checkpoint', 'removal'] as const;
type Trouble = (typeof troubles)[number];

export interface RemoveCase extends Pick<PoolRows, 'places'> {
  readonly rows: readonly CaseRow[];
  readonly version: OpenZfsVersion;
  /** The percentage of the pool that holds data. */
  readonly used: number;
  readonly trouble: Trouble;
  /** The name of the vdev or device to remove. */
  readonly chosen: string;
}

export const limits = { disks: 48, used: MAX_USED } as const;

export const presetNames = ['mirrors', 'beside-raidz', 'special', 'mixed-ashift', 'aux', 'last'] as const;
export type RemovePreset = (typeof presetNames)[number];

const row = (kind: VdevKind, count: number, purpose: Purpose = 'data', ashift = 12): CaseRow => ({
  purpose,
  kind,
  count,
  sizes: [diskCatalogue.ssd960],
  ashift,
});
const mirror = row('mirror', 2);
const defaults = { version: '2.4', used: 30, trouble: 'none' } as const;

export const presets: Readonly<Record<RemovePreset, RemoveCase>> = {
  mirrors: { ...defaults, rows: [mirror, mirror], chosen: 'mirror-1' },
  'beside-raidz': { ...defaults, rows: [row('raidz1', 3), row('stripe', 1)], chosen: 'sdd' },
  special: { ...defaults, rows: [row('raidz2', 4), row('mirror', 3, 'special')], chosen: 'mirror-1' },
  'mixed-ashift': { ...defaults, rows: [mirror, row('mirror', 2, 'data', 9)], chosen: 'mirror-1' },
  aux: {
    ...defaults,
    rows: [row('raidz1', 3), row('mirror', 2, 'log'), row('stripe', 1, 'cache'), row('stripe', 1, 'spare')],
    chosen: 'mirror-1',
  },
  last: { ...defaults, rows: [mirror], used: 0, chosen: 'mirror-0' },
};
