import { describe, expect, it } from 'vitest';
import { layoutsOf, withDisks } from '#course/models/capacity-calculator/layouts.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { followRecommendation, recommend } from '#course/models/capacity-calculator/recommendation.ts';
import { poolSpeed } from '#course/models/capacity-calculator/speed.ts';
import type { BlockSizeKind, Design } from '#course/models/pool-setup/design.ts';
import { describeVdevs } from '#widgets/explorables/zfs/capacity-calculator/summary.ts';

const equal = (count: number): number[] => Array(count).fill(4);
const designOf = (owner: BlockSizeKind, terabytes: number[]): Design =>
  withDisks(
    { ...presetDesigns['six-raidz2'], owner },
    terabytes.map((size) => size * 1e12),
  );
const nameOf = ({ vdevs }: Design) =>
  describeVdevs(
    'en',
    vdevs.filter(({ purpose }) => !purpose),
  ).replace(/\s/g, ' ');

it.each<[BlockSizeKind, number[], string, string]>([
  ['file', equal(1), '1 single disk', 'noRedundancy'],
  ['file', equal(2), 'mirror of 2 disks', 'onlyRedundant'],
  ['file', equal(3), 'RAIDZ1 of 3 disks', 'space'],
  ['file', equal(4), 'RAIDZ2 of 4 disks', 'severalFailures'],
  ['file', equal(7), 'RAIDZ2 of 7 disks', 'severalFailures'],
  ['file', equal(24), '2 × RAIDZ2 of 12 disks', 'severalFailures'],
  ['file', equal(100), '10 × RAIDZ2 of 10 disks', 'severalFailures'],
  ['file', [18, 18, 1, 1], '2 × mirror of 2 disks', 'space'],
  ['volume', equal(1), '1 single disk', 'noRedundancy'],
  ['volume', equal(2), 'mirror of 2 disks', 'onlyRedundant'],
  ['volume', equal(3), 'mirror of 3 disks', 'iops'],
  ['volume', [8, 8, 1], 'mirror of 2 disks', 'iops'],
  ['volume', equal(4), '2 × mirror of 2 disks', 'iops'],
  ['volume', equal(7), '3 × mirror of 2 disks', 'iops'],
  ['volume', equal(100), '50 × mirror of 2 disks', 'iops'],
])('case %#: recommends for %s on %j', (owner, sizes, name, reason) => {
  const found = recommend(designOf(owner, sizes));
  expect([nameOf(found.layout), found.reason]).toEqual([name, reason]);
});

it.each([
  [12, 'RAIDZ2 of 12 disks', 2],
  [13, 'RAIDZ3 of 13 disks', 3],
])('states the failures that its layout for %i disks survives', (count, name, tolerated) => {
  const found = recommend(designOf('file', equal(count)));
  expect([nameOf(found.layout), found.tolerated]).toEqual([name, tolerated]);
});

it('recommends nothing without disks', () => expect(recommend(presetDesigns.empty)).toBeUndefined());

it('is right that no layout with parity has the IOPS of the recommended mirrors', () => {
  for (let count = 3; count <= 100; count++) {
    const design = designOf('volume', equal(count));
    const mirrors = poolSpeed(recommend(design).layout);
    for (const other of layoutsOf(design).filter(({ vdevs }) => 'parity' in vdevs[0].layout)) {
      expect(poolSpeed(other).randomRead).toBeLessThan(mirrors.randomRead);
      expect(poolSpeed(other).randomWrite).toBeLessThanOrEqual(mirrors.randomWrite);
    }
  }
});

it('does not give up parity because of a weaker special vdev', () => {
  const { vdevs, ...rest } = presetDesigns['six-raidz2'];
  const special = { purpose: 'special', layout: { type: 'mirror' }, disks: [6, 7] } as const;
  expect(nameOf(recommend({ ...rest, vdevs: [...vdevs, special] }).layout)).toBe('RAIDZ2 of 6 disks');
});

describe('when the data changes', () => {
  const forVms = (design: Design) => nameOf(followRecommendation(design, { ...design, owner: 'volume' }));

  it('the recommended layout follows', () => {
    expect(forVms(presetDesigns['six-raidz2'])).toBe('3 × mirror of 2 disks');
  });

  it('any other layout stays', () => {
    expect(forVms({ ...presetDesigns['four-raidz1'], owner: 'file' })).toBe('RAIDZ1 of 4 disks');
  });
});
