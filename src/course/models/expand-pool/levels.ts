/** The levels of the vdev expansion game. Links store level ids and disk names, so released levels must not change. */

import { diskName } from '#simulator/hardware/disk-name.ts';
import type { WantedVdev } from '#simulator/zfs/planner/task.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { createPool } from './contents.ts';
import type { Goal } from './goal.ts';
import type { Pool } from './pool.ts';

export const POOL = 'tank';
export const ASHIFT = 12;

export interface Level {
  readonly start: readonly WantedVdev[];
  readonly spares: readonly number[];
  readonly goal: Goal;
  readonly usedBytes: number;
}

const TB = 1e12;
const TB4 = 4_000_787_030_016;
const TB8 = 8_001_563_222_016;

const vdev =
  (layout: Layout) =>
  (...sizes: number[]): WantedVdev => ({ layout, sizes });
const single = vdev({ type: 'disk' });
const mirror = vdev({ type: 'mirror' });
const raidz1 = vdev({ type: 'raidz', parity: 1 });

const smallPair = mirror(TB4, TB4);
const largePair = mirror(TB8, TB8);
const threeWay = mirror(TB4, TB4, TB4);
const raidzOfThree = raidz1(TB4, TB4, TB4);

const atLeast = (terabytes: number): Goal => ({ usableBytes: terabytes * TB, failures: 1 });

export const LEVEL_IDS = [
  'protect',
  'second-mirror',
  'larger',
  'widen',
  'stray',
  'second-raidz',
  'contain',
  'regroup',
  'consolidate',
  'smaller',
  'sort',
  'reuse',
] as const;
export type LevelId = (typeof LEVEL_IDS)[number];

export const LEVELS: Readonly<Record<LevelId, Level>> = {
  protect: { start: [single(TB4)], spares: [TB4], goal: atLeast(3), usedBytes: 2 * TB },
  'second-mirror': {
    start: [smallPair],
    spares: [TB4, TB4],
    goal: atLeast(7),
    usedBytes: 3 * TB,
  },
  larger: {
    start: [smallPair],
    spares: [TB8, TB8],
    goal: { ...atLeast(7), freedBytes: TB4 },
    usedBytes: 3 * TB,
  },
  widen: { start: [raidzOfThree], spares: [TB4], goal: atLeast(10), usedBytes: 6 * TB },
  stray: {
    start: [smallPair, single(TB4)],
    spares: [],
    goal: { ...atLeast(3), failures: 2 },
    usedBytes: 2 * TB,
  },
  'second-raidz': {
    start: [raidzOfThree],
    spares: [TB4, TB4, TB4],
    goal: { ...atLeast(14), vdevs: 2 },
    usedBytes: 6 * TB,
  },
  contain: {
    start: [raidzOfThree, single(TB4)],
    spares: [TB4],
    goal: atLeast(11),
    usedBytes: 6 * TB,
  },
  regroup: {
    start: [threeWay, threeWay],
    spares: [],
    goal: atLeast(11),
    usedBytes: 6 * TB,
  },
  consolidate: {
    start: [smallPair, smallPair],
    spares: [TB8, TB8],
    goal: { ...atLeast(7), freedBytes: TB4 },
    usedBytes: 6 * TB,
  },
  smaller: {
    start: [largePair],
    spares: [TB4, TB4, TB4, TB4],
    goal: { ...atLeast(7), freedBytes: TB8 },
    usedBytes: 6 * TB,
  },
  sort: {
    start: [mirror(TB4, TB8), mirror(TB4, TB8)],
    spares: [],
    goal: atLeast(11),
    usedBytes: 6 * TB,
  },
  reuse: {
    start: [raidzOfThree, smallPair],
    spares: [TB8, TB8],
    goal: atLeast(22),
    usedBytes: 9 * TB,
  },
};

/** Builds a level's initial pool. Disks are named sda, sdb, … in order, with the spares last. */
export function initialPool({ start, spares, usedBytes }: Level): Pool {
  let count = 0;
  const toDisk = (sizeBytes: number) => ({ name: diskName(count++), sizeBytes });
  const vdevs = start.map(({ layout, sizes }, id) => ({
    id,
    layout,
    ashift: ASHIFT,
    disks: sizes.map(toDisk),
  }));
  return createPool(vdevs, spares.map(toDisk), usedBytes);
}
