import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { capacityAdapter } from '#course/models/capacity-calculator/adapter.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { gameAdapter } from '#course/models/expand-pool/adapter.ts';
import { LEVEL_IDS } from '#course/models/expand-pool/levels.ts';
import { puzzles } from '#course/models/expand-pool/plan-request.ts';
import { diskCatalogue, diskSizeRange, topLevelsOf, versions } from '#course/models/pool-setup/design.ts';
import type { PoolAdapter, SharedPool } from '#course/models/pool-setup/handover.ts';
import { writeVdevs } from '#course/models/pool-setup/notation.ts';
import {
  diskRow,
  fromRows,
  KINDS_WITHOUT_DRAID,
  MAX_USED,
  requiredDisks,
} from '#course/models/pool-setup/rows.ts';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import { feedbackOf } from '#widgets/explorables/zfs/expand-pool/feedback.ts';
import { planCodec } from '#widgets/explorables/zfs/expand-pool/plan-link.ts';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { drawnDisks } from '#widgets/explorables/zfs/pool-setup/drawn-disks.ts';
import { currentPool, decodePool, encodePool } from '#widgets/explorables/zfs/pool-setup/pool-link.ts';
import type { SettingsCodec } from '#widgets/ui/frame/useLinkedSettings.ts';
import { gameCodec, toolOf } from '../expand-pool/opened-tool.ts';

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
  it(codec.id, async () => {
    await fc.assert(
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
  testRoundTrip(capacityAdapter, capacityCodec('the builder', presetDesigns['six-raidz2']));
  testRoundTrip(gameAdapter, planCodec('the planner', puzzles.grow));
  testRoundTrip(gameAdapter, removalCodec('the removal check', REMOVALS.mirrors));
});

it.each(LEVEL_IDS)('passes on the pool of the level %s', (level) => {
  const pool = gameAdapter.toPool(gameCodec('', level).initial);
  expect(decodePool(encodePool(pool))).toMatchObject(pool);
});

it('passes on no disk that the tool only offers', () => {
  const pool = poolOf('2*hdd4', 'mirror.0-1');
  const { view, linked } = toolOf('en', { ...take(gameAdapter, pool), question: 'add' });
  expect(view.change.bought).toHaveLength(2);
  expect(currentPool(gameAdapter, linked.settings, pool).rack).toHaveLength(2);
  expect(currentPool(gameAdapter, view.change.next, pool).rack).toHaveLength(4);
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
  ['49*hdd4', 'mirror.0-48', 'too-large'],
])('refuses %s as "%s": %s', (rack, vdevs, problem) => {
  expect(gameAdapter.fromPool(poolOf(rack, vdevs))).toBe(problem);
});

it('passes on a dRAID', () => {
  const pool = poolOf('24*hdd8', 'draid2_8_2.0-23');
  expect(encodePool(gameAdapter.toPool(take(gameAdapter, pool)))).toEqual(encodePool(pool));
});

const poolOfRemoval = (preset) => gameAdapter.toPool(removalCodec('', preset).initial);

it('passes on the roles', () => {
  const pool = decodePool(encodePool(poolOfRemoval(REMOVALS.aux)));
  expect(encodePool(pool).vdevs).toBe('raidz1.0-2~log.mirror.3-4~cache.stripe.5~spare.stripe.6');
  expect(capacityAdapter.fromPool(pool)).toMatchObject({ vdevs: pool.vdevs, isForced: false });
});

it('marks the pools that can be passed on only in part', () => {
  const partial = Object.entries(REMOVALS).filter(([, preset]) => poolOfRemoval(preset).isPartial);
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
  ['2*hdd4', 'mirror.0-1', 'zpool add tank mirror sdc sdd'],
])('suggests a target for %s as %s', (rack, vdevs, ...expected) => {
  const { plan } = toolOf('en', { ...take(gameAdapter, poolOf(rack, vdevs)), question: 'plan' }).plan;
  expect(plan.answer.steps.map(({ command }) => command)).toEqual(expected);
});

const removing = (pool: SharedPool, removed?: string) =>
  toolOf('en', { ...take(gameAdapter, pool), question: 'remove', removed });

it('checks a removal with the real disk sizes', () => {
  const pool = poolOf('2*hdd8~2*ssd960', 'mirror.0-1~mirror.2-3');
  expect(removing(pool).view.attempt).toMatchObject({ move: { target: 'mirror-1' }, result: { ok: true } });
  expect(removing(pool, 'mirror-0').view.attempt.result).toMatchObject({ rule: 'no-space' });
});

it.each(Object.values(diskSizeRange))('handles disks of %i bytes', (bytes) => {
  const pool = poolOf(`4*${bytes}`, 'mirror.0-1~mirror.2-3');
  expect(feedbackOf(removing(pool)).body).toContain('only if all data fits');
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
