import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  diskCatalogue,
  maxRackSlots,
  unassignedSlots,
} from '../../../../../../src/course/models/pool-design/design.ts';
import {
  addDisks,
  addVdev,
  kindOf,
  moveDisks,
  removeDisks,
  setDiskCount,
  setKind,
} from '../../../../../../src/course/models/pool-design/edit.ts';
import { presetDesigns } from '../../../../../../src/course/models/pool-design/presets.ts';
import { diskName } from '../../../../../../src/simulator/hardware/disk-name.ts';
import { anyDesign } from './designs.ts';

const six = presetDesigns['six-raidz2'];

describe('editing a design', () => {
  it('raising the disk count takes free disks of the vdev’s size, and lowering it releases the last ones', () => {
    const mixed = addDisks(addDisks(six, diskCatalogue.ssd960, 1), diskCatalogue.hdd4, 1);
    expect(setDiskCount(mixed, 0, 9).vdevs[0]?.disks).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 9]);
    expect(setDiskCount(mixed, 0, 4).vdevs[0]?.disks).toEqual([0, 1, 2, 3]);
  });

  it("a new vdev copies the last one's layout, as far as free disks allow", () => {
    expect(addVdev(presetDesigns['six-mirrors']).vdevs).toHaveLength(4);
    expect(addVdev(six).vdevs[1]).toEqual({ layout: { type: 'raidz', parity: 2 }, disks: [6, 7] });
    expect(addVdev(addVdev(six)).vdevs).toHaveLength(2);
  });

  it('single disks are grouped at the front', () => {
    const three = moveDisks(moveDisks(six, [7], 'new'), [6], 'new');
    expect(three.vdevs.map(kindOf)).toEqual(['stripe', 'raidz2']);
    expect(three.vdevs[0]?.disks).toEqual([7, 6]);
    expect(setKind(three, 1, 'stripe').vdevs).toHaveLength(1);
  });

  it('disks in use cannot be removed from the rack, and slots keep their numbers', () => {
    const less = removeDisks(six, [0, 6]);
    expect(less.vdevs).toEqual(six.vdevs);
    expect(unassignedSlots(less)).toEqual([7]);
    expect(unassignedSlots(addDisks(less, diskCatalogue.hdd8, 1))).toEqual([6, 7]);
  });

  it('dRAID gets a spare if it has enough disks', () => {
    const wide = setKind(setDiskCount(six, 0, 8), 0, 'draid2');
    expect(wide.vdevs[0]?.layout).toEqual({ type: 'draid', parity: 2, data: 5, spares: 1 });
  });
});

describe('any sequence of changes', () => {
  it('uses each disk at most once, and keeps the rack within its limit', () => {
    fc.assert(
      fc.property(anyDesign, ({ rack, vdevs }) => {
        const used = vdevs.flatMap(({ disks }) => disks);
        expect(new Set(used).size).toBe(used.length);
        for (const place of used) expect(rack[place]).toBeGreaterThan(0);
        expect(rack.length).toBeLessThanOrEqual(maxRackSlots);
        expect(vdevs.every(({ disks }) => disks.length > 0)).toBe(true);
        expect(vdevs.slice(1).every(({ layout }) => layout.type !== 'disk')).toBe(true);
      }),
    );
  });
});

it('disks are named as in Linux', () => {
  expect([0, 25, 26, 51, 52, 99].map(diskName)).toEqual(['sda', 'sdz', 'sdaa', 'sdaz', 'sdba', 'sdcv']);
});
