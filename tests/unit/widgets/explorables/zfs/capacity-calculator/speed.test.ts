import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { poolSpeed, vdevSpeed } from '#course/models/capacity-calculator/speed.ts';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import { anyDesign } from './designs.ts';

const speedKinds = ['randomRead', 'randomWrite', 'streamRead', 'streamWrite'] as const;

describe('the estimate of a pool’s speed', () => {
  it('gives a raidz the IOPS of one disk and the sequential throughput of its data disks', () => {
    expect(poolSpeed(presetDesigns['six-raidz2'])).toEqual({
      randomRead: 1,
      randomWrite: 1,
      streamRead: 4,
      streamWrite: 4,
    });
  });

  it('lets mirrors read from all sides and write like one disk each', () => {
    expect(poolSpeed(presetDesigns['six-mirrors'])).toEqual({
      randomRead: 6,
      randomWrite: 3,
      streamRead: 6,
      streamWrite: 3,
    });
  });

  it('counts the redundancy groups of a dRAID, without its spares', () => {
    const layout = { type: 'draid', parity: 2, data: 8, spares: 2 } as const;
    expect(vdevSpeed(layout, 22)).toEqual({ randomRead: 2, randomWrite: 2, streamRead: 16, streamWrite: 16 });
    expect(vdevSpeed({ ...layout, spares: 0 }, 10)).toMatchObject({ randomRead: 1, streamRead: 8 });
  });

  it('adds up over vdevs and never exceeds the disks', async () => {
    await fc.assert(
      fc.property(anyDesign, (design) => {
        if (capacityViewOf(design).kind !== 'result') return;
        const speed = poolSpeed(design);
        const alone = design.vdevs.map((vdev) => poolSpeed({ vdevs: [vdev] }));
        const disks = design.vdevs.flatMap((vdev) => vdev.disks).length;
        for (const kind of speedKinds) {
          expect(speed[kind]).toBeCloseTo(alone.reduce((sum, one) => sum + one[kind], 0));
          expect(speed[kind]).toBeGreaterThanOrEqual(1);
          expect(speed[kind]).toBeLessThanOrEqual(disks);
        }
        expect(speed.randomWrite).toBeLessThanOrEqual(speed.randomRead);
      }),
    );
  });
});

describe('a link that lists a single disk after a mirror', () => {
  it('is read with the single disk first, as the command syntax requires', () => {
    const { decode } = capacityCodec('b', presetDesigns.empty);
    const design = decode({ disks: '3*hdd4', vdevs: 'mirror.0.1~stripe.2' });
    expect(design && writeCommand(design)).toMatch(/ sdc mirror sda sdb$/);
  });
});
