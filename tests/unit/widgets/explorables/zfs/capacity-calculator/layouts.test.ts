import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  arrangedSlots,
  layoutKey,
  layoutsOf,
  withDisks,
} from '#course/models/capacity-calculator/layouts.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { type Design, diskCatalogue, maxRackSlots } from '#course/models/pool-setup/design.ts';
import { problemsOf } from '#course/models/pool-setup/problems.ts';
import { toRows, withRows } from '#course/models/pool-setup/rows.ts';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import { describeVdevs } from '#widgets/explorables/zfs/capacity-calculator/summary.ts';
import { anyDesign } from './designs.ts';

const { hdd4, hdd8, ssd960 } = diskCatalogue;
const six = presetDesigns['six-raidz2'];
const equal = (count: number, size: number = hdd4) => Array<number>(count).fill(size);
const nameOf = ({ vdevs }: Design) => describeVdevs('en', vdevs);
const namesFor = (sizes: readonly number[], from = six) => layoutsOf(withDisks(from, sizes)).map(nameOf);
const sizesIn = ({ rack, vdevs }: Design) => vdevs.map(({ disks }) => disks.map((slot) => rack[slot]));

describe('the layouts of some disks', () => {
  it.each([
    [1, ['1 single disk']],
    [2, ['mirror of 2 disks', 'stripe: 2 single disks']],
    [3, ['mirror of 2 disks and Spare', 'mirror of 3 disks', 'RAIDZ1 of 3 disks']],
    [
      8,
      [
        '4 × mirror of 2 disks',
        '2 × mirror of 3 disks and Spare',
        'RAIDZ1 of 8 disks',
        '2 × RAIDZ1 of 4 disks',
        'RAIDZ2 of 8 disks',
        '2 × RAIDZ2 of 4 disks',
        'RAIDZ3 of 8 disks',
      ],
    ],
  ])('are the usual ones for %d', (count, names) => expect(namesFor(equal(count))).toEqual(names));

  it('have every level of redundancy in at most eleven rows, and use each disk once', () => {
    for (let count = 5; count <= maxRackSlots; count++) {
      const layouts = layoutsOf(withDisks(six, equal(count)));
      expect(layouts.map(nameOf).join(), String(count)).toMatch(/mirror.*RAIDZ1.*RAIDZ2.*RAIDZ3/);
      expect(layouts.length).toBeLessThanOrEqual(11);
      expect(new Set(layouts.map(layoutKey)).size).toBe(layouts.length);
      for (const layout of layouts) expect(arrangedSlots(layout)).toEqual([...Array(count).keys()]);
    }
  });

  it('include dRAID from twelve disks on, if the version has it', () => {
    expect(namesFor(equal(11)).join()).not.toContain('dRAID');
    expect(namesFor(equal(12))).toContain('dRAID2 of 12 disks');
    expect(namesFor(equal(12), { ...six, version: '2.0' }).join()).not.toContain('dRAID');
  });

  it('keep equal sizes together, so that zpool needs no -f', () => {
    const sizes = [hdd4, hdd8, hdd4, hdd8, hdd8];
    const [mirrors] = layoutsOf(withDisks(six, sizes));
    expect(sizesIn(mirrors)).toEqual([[hdd8, hdd8], [hdd4, hdd4], [hdd8]]);
    expect(problemsOf(mirrors).overridable).toEqual([]);
  });

  it('stay the same when one is selected, and survive the link', async () => {
    const codec = capacityCodec('vdev-builder', six);
    await fc.assert(
      fc.property(anyDesign, (design) => {
        const layouts = layoutsOf(design);
        for (const layout of layouts) {
          expect(layoutsOf(layout)).toEqual(layouts);
          expect(codec.decode(codec.encode(layout))).toEqual(layout);
        }
      }),
      { numRuns: 30 },
    );
  });
});

describe('entering other disks', () => {
  it.each([
    ['six-raidz2', 8, 'RAIDZ2 of 8 disks'],
    ['six-raidz2', 24, '4 × RAIDZ2 of 6 disks'],
    ['six-raidz2', 2, 'mirror of 2 disks'],
    ['six-mirrors', 9, '4 × mirror of 2 disks and Spare'],
    ['draid', 24, 'dRAID2 of 24 disks'],
    ['accident', 4, '1 single disk and RAIDZ1 of 3 disks'],
    ['empty', 4, '2 × mirror of 2 disks'],
  ] as const)('turns %s with %d disks into %s', (preset, count, name) => {
    const design = withDisks(presetDesigns[preset], equal(count, 18e12));
    expect(nameOf(design)).toBe(name);
    expect(sizesIn(design).flat()).toEqual(equal(count, 18e12));
  });

  it('keeps special, log and cache vdevs in every layout', () => {
    const others = (['special', 'log', 'cache'] as const).map(
      (purpose) => ({ purpose, kind: 'stripe', count: 1, sizes: [ssd960] }) as const,
    );
    const design = withRows(six, { vdevs: [...toRows(six).vdevs, ...others] });
    const layouts = layoutsOf(withDisks(design, equal(9)));
    expect(layouts.length).toBeGreaterThan(0);
    for (const layout of layouts) {
      expect(toRows(layout).vdevs).toEqual(expect.arrayContaining(others));
      expect(arrangedSlots(layout).map((slot) => layout.rack[slot])).toEqual(equal(9));
    }
  });
});
