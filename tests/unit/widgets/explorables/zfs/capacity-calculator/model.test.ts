import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { capacityOf } from '#course/models/capacity-calculator/capacity.ts';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { anyDesign } from './designs.ts';

const TIB = 2 ** 40;
const six = presetDesigns['six-raidz2'];

describe('the lesson’s designs', () => {
  it('six disks of 4 TB: 14.4 TiB as raidz2, 10.8 as mirrors, 7.2 with volumes of 8 KiB blocks', () => {
    expect(capacityOf(six).space.usableBytes / TIB).toBeCloseTo(14.4, 1);
    expect(capacityOf(six).dataBytes / capacityOf(six).space.usableBytes).toBeCloseTo(1, 2);
    expect(capacityOf(presetDesigns['six-mirrors']).space.usableBytes / TIB).toBeCloseTo(10.75, 1);
    const small = { ...six, owner: 'volume' as const, volumeBlockBytes: 8192 };
    expect(capacityOf(small).dataBytes / TIB).toBeCloseTo(7.21, 1);
    expect(capacityOf(small).blocks[0]).toMatchObject({ allocatedBytes: 24_576, physicalBytes: 8192 });
  });

  it('a compression ratio of 2 doubles the capacity, subject to rounding to sectors', () => {
    expect(capacityOf({ ...six, ratio: 2 }).dataBytes / capacityOf(six).dataBytes).toBeCloseTo(2, 2);
    const volumes = { ...six, owner: 'volume' as const, ratio: 1.7 };
    expect(capacityOf(volumes).blocks[0]?.physicalBytes).toBe(12_288);
    expect(capacityOf(volumes).dataBytes).toBe(capacityOf({ ...volumes, ratio: 1 }).dataBytes);
  });

  it('three mirrors survive one to three failures, and a raidz with a stray single disk zero to one', () => {
    const mirrors = capacityViewOf(presetDesigns['six-mirrors']);
    expect(mirrors.kind === 'result' && mirrors.survival).toEqual({ guaranteed: 1, best: 3 });
    const accident = capacityViewOf(presetDesigns.accident);
    expect(accident.problems.overridable).toEqual([{ rule: 'replication.types', types: ['disk', 'raidz'] }]);
    expect(accident.kind === 'result' && accident.survival).toEqual({ guaranteed: 0, best: 1 });
  });

  it('the next operations are listed once for identical vdevs', () => {
    const mirrors = capacityViewOf(presetDesigns['six-mirrors']);
    expect(mirrors.kind === 'result' && mirrors.moves.map(({ kind }) => kind)).toEqual([
      'attach',
      'detach',
      'add',
      'replace',
      'remove',
    ]);
  });

  it('a design without vdevs is empty, and dRAID is impossible in an old version', () => {
    expect(capacityViewOf(presetDesigns.empty).kind).toBe('empty');
    expect(capacityViewOf({ ...presetDesigns.draid, version: '0.8' }).kind).toBe('impossible');
  });
});

describe('any design', () => {
  it('has a view, and its usable space is less than its disks', async () => {
    await fc.assert(
      fc.property(anyDesign, (design) => {
        const shown = capacityViewOf(design);
        if (shown.kind !== 'result') return;
        const { space, vdevs, blocks, dataBytes } = shown.capacity;
        const disks = vdevs.reduce((sum, { diskBytes }) => sum + diskBytes, 0);
        expect(space.usableBytes).toBeLessThan(disks);
        expect(space.usableBytes).toBeGreaterThan(0);
        expect(dataBytes).toBeGreaterThan(0);
        expect(blocks.length).toBeGreaterThan(0);
        expect(shown.chances[shown.survival.best]?.survived ?? 0n).toBe(0n);
      }),
    );
  });
});
