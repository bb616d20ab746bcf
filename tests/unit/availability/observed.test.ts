import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { normaliseOutages, observedAvailability } from '#availability/observed.ts';
import { availabilityFromRepair } from '#availability/repair.ts';

const outages = fc.array(
  fc.record({
    startHours: fc.integer({ min: -20, max: 120 }),
    lengthHours: fc.integer({ min: -5, max: 60 }),
  }),
  { maxLength: 8 },
);

describe('an observed timeline', () => {
  it('two outages of 5 h in 110 h', () => {
    const result = observedAvailability(
      [
        { startHours: 20, lengthHours: 5 },
        { startHours: 60, lengthHours: 5 },
      ],
      110,
    );
    expect(result).toMatchObject({ failures: 2, mttfHours: 50, mttrHours: 5, cycleHours: 55 });
    expect(result.availability).toBeCloseTo(100 / 110, 12);
  });

  it('without an outage there is no mean time', () => {
    expect(observedAvailability([], 100)).toMatchObject({
      availability: 1,
      failures: 0,
      mttfHours: undefined,
    });
  });

  it('merges overlapping and adjacent outages and clips them to the observed period', () => {
    const drawn = [
      { startHours: 90, lengthHours: 50 },
      { startHours: 10, lengthHours: 10 },
      { startHours: 20, lengthHours: 5 },
      { startHours: 15, lengthHours: 2 },
      { startHours: 50, lengthHours: 0 },
    ];
    expect(normaliseOutages(drawn, 100)).toEqual([
      { startHours: 10, lengthHours: 15 },
      { startHours: 90, lengthHours: 10 },
    ]);
  });

  it('counts each hour once for any set of outages', async () => {
    await fc.assert(
      fc.property(outages, (drawn) => {
        const isDown = Array.from({ length: 100 }, (_, hour) =>
          drawn.some((o) => o.startHours <= hour && hour < o.startHours + o.lengthHours),
        );
        const { downtimeHours, uptimeHours, failures } = observedAvailability(drawn, 100);
        expect(downtimeHours).toBe(isDown.filter(Boolean).length);
        expect(uptimeHours + downtimeHours).toBe(100);
        expect(failures).toBe(isDown.filter((down, hour) => down && !isDown[hour - 1]).length);
      }),
    );
  });

  it('both MTBF conventions reproduce the observed availability', async () => {
    await fc.assert(
      fc.property(outages, (drawn) => {
        const { availability, mttfHours, mttrHours, cycleHours } = observedAvailability(drawn, 100);
        if (!mttfHours || !mttrHours || !cycleHours) return;
        for (const [convention, mtbfHours] of [
          ['uptime', mttfHours],
          ['cycle', cycleHours],
        ] as const) {
          const again = availabilityFromRepair({ convention, mtbfHours, mttrHours });
          expect(again.availability).toBeCloseTo(availability, 10);
        }
      }),
    );
  });
});
