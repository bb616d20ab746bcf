/** A pool with a target layout, as `<FromAToB>` and its links describe it. */
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import { type CatalogueDisk, diskCatalogue } from '../pool-setup/design.ts';
import type { VdevKind } from '../pool-setup/edit.ts';
import { type DiskRow, fromRows, type PoolRows, type VdevRow } from '../pool-setup/rows.ts';
import type { Game } from './game.ts';

export interface PlanRequest extends Pick<PoolRows, 'places'> {
  readonly ashift: number;
  readonly version: OpenZfsVersion;
  readonly start: readonly VdevRow[];
  readonly free: readonly DiskRow[];
  readonly wanted: readonly VdevRow[];
  /** The percentage of the starting pool's usable space that holds data. */
  readonly used: number;
}

export const puzzleNames = ['grow', 'expand', 'undo-mirror', 'undo-raidz', 'swap', 'parity'] as const;
export type PuzzleName = (typeof puzzleNames)[number];

const row = (kind: VdevKind, count: number, disk: CatalogueDisk = 'hdd4'): VdevRow => ({
  kind,
  count,
  sizes: [diskCatalogue[disk]],
});
const defaults = { version: '2.4', ashift: 12 } as const;
const pair = row('mirror', 2);

/** The example tasks used in the course. */
export const puzzles: Readonly<Record<PuzzleName, PlanRequest>> = {
  grow: {
    ...defaults,
    start: [pair],
    free: [{ count: 6, sizes: [diskCatalogue.hdd4] }],
    wanted: [pair, pair, pair, pair],
    used: 60,
  },
  expand: {
    ...defaults,
    start: [row('raidz1', 3)],
    free: [{ count: 2, sizes: [diskCatalogue.hdd4] }],
    wanted: [row('raidz1', 5)],
    used: 60,
  },
  'undo-mirror': { ...defaults, start: [pair, row('stripe', 1)], free: [], wanted: [pair], used: 20 },
  'undo-raidz': {
    ...defaults,
    start: [row('raidz1', 3), row('stripe', 1)],
    free: [],
    wanted: [row('raidz1', 3)],
    used: 20,
  },
  swap: {
    ...defaults,
    start: [pair],
    free: [{ count: 2, sizes: [diskCatalogue.hdd8] }],
    wanted: [row('mirror', 2, 'hdd8')],
    used: 80,
  },
  parity: {
    ...defaults,
    start: [row('raidz1', 4)],
    free: [{ count: 2, sizes: [diskCatalogue.hdd4] }],
    wanted: [row('raidz2', 6)],
    used: 40,
  },
};

/** The request's starting pool as the reader's own pool, before any move. The target is left out. */
export function gameOfRequest({ start, free, places, ashift, used, version }: PlanRequest): Game {
  const setup = { ...fromRows({ vdevs: start, free, places }), ashift, used };
  return { level: 'free', setup, version, moves: [] };
}
