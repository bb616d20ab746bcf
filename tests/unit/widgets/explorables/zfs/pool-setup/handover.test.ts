import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { gameAdapter } from '../../../../../../src/course/models/expansion/adapter.ts';
import { LEVEL_IDS } from '../../../../../../src/course/models/expansion/levels.ts';
import { builderAdapter } from '../../../../../../src/course/models/pool-design/adapter.ts';
import {
  diskCatalogue,
  diskSizeRange,
  versions,
} from '../../../../../../src/course/models/pool-design/design.ts';
import {
  importPool,
  type PoolAdapter,
  type SharedPool,
} from '../../../../../../src/course/models/pool-design/handover.ts';
import { writeVdevs } from '../../../../../../src/course/models/pool-design/notation.ts';
import { presetDesigns } from '../../../../../../src/course/models/pool-design/presets.ts';
import { topLevelsOf } from '../../../../../../src/course/models/pool-design/problems.ts';
import {
  diskRow,
  fromRows,
  KINDS_WITHOUT_DRAID,
  MAX_USED,
  requiredDisks,
} from '../../../../../../src/course/models/pool-design/rows.ts';
import { plannerAdapter } from '../../../../../../src/course/models/pool-planner/adapter.ts';
import { taskOf } from '../../../../../../src/course/models/pool-planner/model.ts';
import { puzzles } from '../../../../../../src/course/models/pool-planner/plan-request.ts';
import { removalAdapter } from '../../../../../../src/course/models/remove-check/adapter.ts';
import { presets } from '../../../../../../src/course/models/remove-check/case.ts';
import { removeView } from '../../../../../../src/course/models/remove-check/model.ts';
import { planPool } from '../../../../../../src/simulator/zfs/planner/plan.ts';
import { planRequestCodec } from '../../../../../../src/widgets/explorables/zfs/pool-planner/settings.ts';
import { drawnDisks } from '../../../../../../src/widgets/explorables/zfs/pool-setup/drawn-disks.ts';
import {
  currentPool,
  decodePool,
  encodePool,
} from '../../../../../../src/widgets/explorables/zfs/pool-setup/pool-link.ts';
import { gameCodec } from '../../../../../../src/widgets/explorables/zfs/pool-tool/settings.ts';
import { removeCodec } from '../../../../../../src/widgets/explorables/zfs/remove-check/settings.ts';
import { summaryText } from '../../../../../../src/widgets/explorables/zfs/remove-check/verdict-text.ts';
import { builderCodec } from '../../../../../../src/widgets/explorables/zfs/vdev-builder/settings.ts';
import type { SettingsCodec } from '../../../../../../src/widgets/ui/frame/useLinkedSettings.ts';

const size = fc.oneof(
  fc.constantFrom(...Object.values(diskCatalogue)),
  fc.integer({ min: 1e9, max: diskSizeRange.maximum }),
);
const disks = fc.array(size, { minLength: 1, maxLength: 5 }).map(diskRow);
const vdev = fc
  .tuple(fc.constantFrom(...KINDS_WITHOUT_DRAID), disks)
  .map(([kind, row]) => ({ kind, ...row }))
  .filter((row) => !requiredDisks(row));
const anyPool: fc.Arbitrary<SharedPool> = fc
  .record({
    rows: fc.record({
      vdevs: fc.array(vdev, { minLength: 1, maxLength: 3 }),
      free: fc.array(disks, { maxLength: 1 }),
      places: fc.uniqueArray(fc.nat(30)),
    }),
    version: fc.constantFrom(...versions),
    ashift: fc.integer({ min: 9, max: 16 }),
    used: fc.nat(MAX_USED),
  })
  .map(({ rows, ...others }) => ({ ...fromRows(rows), ...others }));

function poolOf(disks: string, vdevs: string): SharedPool {
  const pool = decodePool({ zfs: '2.4', disks, vdevs, ashift: '12', used: '50' });
  if (!pool) throw new Error('The pool cannot be read.');
  return pool;
}

function take<Settings extends object>(adapter: PoolAdapter<Settings>, pool: SharedPool): Settings {
  const settings = adapter.fromPool(pool);
  if (typeof settings === 'string') throw new Error(settings);
  return settings;
}

/** The builder lists single disks first, as the command line does. */
const inAnyOrder = (pool: SharedPool): object => ({
  ...encodePool(pool),
  vdevs: writeVdevs(topLevelsOf(pool)).split('~').sort(),
});

function testRoundTrip<Settings extends object>(
  adapter: PoolAdapter<Settings>,
  codec: SettingsCodec<Settings>,
): void {
  it(codec.id, () => {
    fc.assert(
      fc.property(anyPool, (pool) => {
        expect(decodePool(encodePool(pool))).toMatchObject(pool);
        const reloaded = codec.decode(codec.encode(take(adapter, pool))) ?? codec.initial;
        expect(inAnyOrder(adapter.toPool(reloaded, pool))).toEqual(inAnyOrder(pool));
        expect(currentPool(adapter, reloaded, pool)).toBe(pool);
      }),
    );
  });
}

describe('a pool round-trips through', () => {
  testRoundTrip(gameAdapter, gameCodec('the expansion tool', 'free'));
  testRoundTrip(builderAdapter, builderCodec('the builder', presetDesigns['six-raidz2']));
  testRoundTrip(plannerAdapter, planRequestCodec('the planner', puzzles.grow));
  testRoundTrip(removalAdapter, removeCodec('the removal check', presets.mirrors));
});

it.each(LEVEL_IDS)('passes on the pool of the level %s', (level) => {
  const pool = gameAdapter.toPool(gameCodec('', level).initial);
  expect(decodePool(encodePool(pool))).toMatchObject(pool);
});

it.each([
  ['14*hdd8', 'raidz2.0-6~raidz2.7-13', 21],
  ['20*hdd8', 'raidz2.0-9~raidz2.10-19', 24],
  ['24*hdd8', 'raidz2.0-11~raidz2.12-23', 24],
  ['3*hdd8', 'mirror.0-1', 3],
])('fills up %s as %s to %i disks in the expansion tool', (rack, vdevs, count) => {
  expect(take(gameAdapter, poolOf(rack, vdevs)).setup.rack).toEqual(Array(count).fill(diskCatalogue.hdd8));
});

it('passes on only the trial disks that were used', () => {
  const pool = poolOf('2*hdd4', 'mirror.0-1');
  const moves = [{ verb: 'attach', target: 'sda', disk: 'sdc' }] as const;
  expect(currentPool(gameAdapter, { ...take(gameAdapter, pool), moves }, pool).rack).toHaveLength(3);
});

it('passes on the pool after the moves', () => {
  const pool = poolOf('3*hdd4', 'mirror.0-1');
  const moves = [{ verb: 'attach', target: 'sda', disk: 'sdc' }] as const;
  expect(writeVdevs(currentPool(gameAdapter, { ...take(gameAdapter, pool), moves }, pool).vdevs)).toBe(
    'mirror.0-2',
  );
});

it.each([
  ['2*hdd4', '', 'empty'],
  ['2*hdd4', 'raidz2.0-1', 'impossible'],
  ['49*hdd4', 'mirror.0-1', 'too-large'],
  ['24*hdd8', 'draid2_8_2.0-23', 'draid'],
])('refuses %s as "%s": %s', (rack, vdevs, problem) => {
  for (const { fromPool } of [gameAdapter, plannerAdapter, removalAdapter])
    expect(fromPool(poolOf(rack, vdevs))).toBe(problem);
});

it('passes roles to the tools that know them, and the data vdevs alone to the others', () => {
  const pool = decodePool(encodePool(removalAdapter.toPool(presets.aux)));
  expect(encodePool(pool).vdevs).toBe('raidz1.0-2~log.mirror.3-4~cache.stripe.5~spare.stripe.6');
  expect(importPool(builderAdapter, pool)).toMatchObject({ vdevs: pool.vdevs, isForced: false });
  const dataOnly = importPool({ ...builderAdapter, hasPurposes: false }, pool);
  expect(dataOnly).toMatchObject({ vdevs: pool.vdevs.slice(0, 1) });
  expect(dataOnly.rack.filter(Boolean)).toHaveLength(3);
});

it('marks the pools that the removal check can pass on only in part', () => {
  const partial = Object.entries(presets).filter(([, preset]) => removalAdapter.toPool(preset).isPartial);
  expect(partial.map(([name]) => name)).toEqual(['mixed-ashift']);
});

it.each([
  ['1*hdd4~1*hdd8', 'stripe.0', 'zpool attach tank sda sdb'],
  ['4*hdd4', 'mirror.1.3', 'zpool add tank mirror sda sdc'],
  ['2*hdd4~2*hdd8', 'mirror.0-1', 'zpool add tank mirror sdc sdd'],
  ['1*hdd8~3*hdd4', 'mirror.0-1', 'zpool add tank mirror sdc sdd'],
  [
    '8*hdd4',
    'raidz2.0-5',
    'zpool set feature@raidz_expansion=enabled tank',
    'zpool attach tank raidz2-0 sdg',
  ],
  ['2*hdd4', 'mirror.0-1', 'plan.disks-missing'],
])('suggests a target for %s as %s', (rack, vdevs, ...expected) => {
  const answer = planPool(taskOf(take(plannerAdapter, poolOf(rack, vdevs))));
  expect(
    answer.ok ? answer.steps.map(({ command }) => command) : answer.obstacles.map(({ rule }) => rule),
  ).toEqual(expected);
});

it('checks a removal with the real disk sizes', () => {
  const removal = take(removalAdapter, poolOf('2*hdd8~2*ssd960', 'mirror.0-1~mirror.2-3'));
  expect(removeView(removal)).toMatchObject({ chosen: 'mirror-1', verdict: { isAllowed: true } });
  expect(removeView({ ...removal, chosen: 'mirror-0' })).toMatchObject({ verdict: { isAllowed: false } });
});

it.each(Object.values(diskSizeRange))('handles disks of %i bytes', (bytes) => {
  const pool = poolOf(`4*${bytes}`, 'mirror.0-1~mirror.2-3');
  expect(summaryText('en', removeView(take(removalAdapter, pool)))).toMatch(/not enough space(?!.*NaN)/);
  expect(gameAdapter.toPool(take(gameAdapter, pool)).used).toBe(pool.used);
});

it('draws different blocks on the disks of a stripe, and the same on those of a mirror', () => {
  const drawn = drawnDisks(poolOf('4*hdd4', 'stripe.0-1~mirror.2-3'), {
    largestBytes: diskCatalogue.hdd4,
    rows: 2,
  });
  expect(drawn.flat().flatMap(({ sectors }) => sectors.map(({ label }) => label))).toEqual([
    'A',
    'B',
    'C',
    'C',
  ]);
});
