import { expect, it } from 'vitest';
import { largerSize } from '#course/models/expand-pool/disk-sizes.ts';
import { formatMove } from '#course/models/expand-pool/move.ts';
import { expansionOptionOf, expansionOptionsOf } from '#course/models/expand-pool/options.ts';
import { otherChangesOf } from '#course/models/expand-pool/other-changes.ts';
import {
  countsOf,
  disksOfSimple,
  SIMPLE_KINDS,
  simplePoolOf,
} from '#course/models/expand-pool/simple-pool.ts';
import { sizeProblem } from '#course/models/pool-setup/handover.ts';
import { readRack, readVdevs } from '#course/models/pool-setup/notation.ts';

function gameOf(disks: string, vdevs: string, others = {}) {
  const rack = readRack(disks);
  const setup = { rack, vdevs: readVdevs(vdevs, rack), ashift: 12, used: 75 };
  return { level: 'free', version: '2.4', moves: [], setup, ...others };
}

const terabytes = (sizes) => sizes.map((bytes) => Math.round(bytes / 1e12)).join('+');
const listed = (game) =>
  expansionOptionsOf(game).map(({ kind, bought, bays }) => `${kind}: ${terabytes(bought)}, ${bays} bays`);

it.each([
  ['2*hdd4', 'mirror.0-1', ['add: 4+4, 2 bays', 'larger: 8+8, 0 bays']],
  ['3*hdd4', 'raidz1.0-2', ['widen: 4, 1 bays', 'add: 4+4+4, 3 bays', 'larger: 8+8+8, 0 bays']],
  ['1*hdd4', 'stripe.0', ['protect: 4, 1 bays', 'larger: 8, 1 bays']],
  ['1*hdd4~1*hdd8', 'mirror.0-1', ['add: 4+4, 2 bays', 'larger: 8, 0 bays']],
  [
    '4*hdd4',
    'mirror.0-1~mirror.2-3',
    ['add: 4+4, 2 bays', 'larger: 8+8, 0 bays', 'all-larger: 8+8+8+8, 0 bays'],
  ],
  // Free disks of the right size are used before any are bought.
  ['3*hdd4~1*hdd8', 'mirror.0-1', ['add: 4, 2 bays', 'larger: 8, 0 bays']],
  ['2*hdd8~2*hdd4', 'mirror.0-1', ['add: , 2 bays', 'larger: 16+16, 0 bays']],
  // A free disk that is a little too small must not hide a way.
  [
    '3*hdd4~1*4000000000000',
    'raidz1.0-2',
    ['widen: 4, 1 bays', 'add: 4+4+4, 3 bays', 'larger: 8+8+8, 0 bays'],
  ],
])('lists the ways for %s as %s', (disks, vdevs, expected) => {
  expect(listed(gameOf(disks, vdevs))).toEqual(expected);
});

it('turns widening from a way into a refused wish on OpenZFS 2.1', () => {
  const [now, then] = ['2.4', '2.1'].map((version) => gameOf('3*hdd4', 'raidz1.0-2', { version }));
  expect(otherChangesOf(now).map(({ kind }) => kind)).toEqual(['single', 'parity', 'fewer', 'remove']);
  expect(expansionOptionsOf(then).map(({ kind }) => kind)).toEqual(['add', 'larger']);
  expect(otherChangesOf(then)[1]).toMatchObject({
    kind: 'wider',
    attempts: [{ result: { rule: 'no-expansion' } }],
  });
});

it('swaps the disks of a three-way mirror, although adding and removing a vdev takes fewer commands', () => {
  const { attempts } = expansionOptionOf(gameOf('3*hdd4', 'mirror.0-2'), 'larger', 12e12);
  expect(attempts.map(({ move }) => formatMove(move))).toEqual(
    ['sda sdd', 'sdb sde', 'sdc sdf'].map((disks) => `zpool replace tank ${disks}`),
  );
});

it.each([{ trouble: 'missing-disk' }, { trouble: 'checkpoint' }, { trouble: 'removal' }, { version: '0.8' }])(
  'gives no advice for a pool with %o',
  (state) => {
    const game = gameOf('4*hdd4', 'draid1_2_1.0-3', state);
    expect(expansionOptionsOf(game)).toEqual([]);
    expect(otherChangesOf(game).map(({ kind }) => kind)).toEqual(['remove']);
  },
);

it('finds every way for the largest pools', () => {
  for (const kind of ['raid10', 'raidz2', 'stripe']) {
    const setup = { ...disksOfSimple({ kind, count: 48, size: 4e12 }), ashift: 12, used: 75 };
    expect(expansionOptionsOf({ level: 'free', version: '2.4', moves: [], setup })).toHaveLength(3);
  }
});

it.each([
  [4e12, 8],
  [14e12, 28],
  [20e12, 30],
  [30e12, 61.44],
  [0.96e12, 1.92],
])('proposes a disk that shops sell in place of %d bytes', (bytes, expected) => {
  expect(largerSize(bytes) / 1e12).toBeCloseTo(expected, 1);
});

it.each(SIMPLE_KINDS)(
  'the sentence describes only valid pools of the kind %s, and recognises them',
  (kind) => {
    for (const count of countsOf(kind)) {
      const disks = disksOfSimple({ kind, count, size: 4e12 });
      expect(sizeProblem(disks, 48)).toBeUndefined();
      expect(simplePoolOf(disks)).toEqual({ kind, count, size: 4e12 });
    }
  },
);

it.each([
  ['1*hdd4~1*hdd8', 'mirror.0-1'],
  ['4*hdd4', 'raidz1.0-2~stripe.3'],
  ['3*hdd4', 'mirror.0-1~log.stripe.2'],
])('the sentence does not pretend to describe %s as %s', (disks, vdevs) => {
  expect(simplePoolOf(gameOf(disks, vdevs).setup)).toBeUndefined();
});
