import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fractionalNines, ninesOf, slideClasses, slideClassOf } from '#availability/classes.ts';
import { fromAvailability } from '#availability/step.ts';

const unavailabilityOf = (availability: number) => fromAvailability(availability).unavailability;

describe("availability classes from the talk's slide", () => {
  it('keeps the printed value beside the computed one', () => {
    const table = slideClasses.map((row) => [
      row.availability,
      row.slideHoursPerYear,
      Number(row.computedHoursPerYear.toFixed(6)),
      row.verdict,
    ]);
    expect(table).toEqual([
      [0.995, 43.8, 43.8, 'exact'],
      [0.999, 8.8, 8.76, 'rounded'],
      [0.9999, 0.53, 0.876, 'differs'],
      [0.99999, 0.08, 0.0876, 'truncated'],
    ]);
  });

  it.each([
    [0.9949, undefined],
    [0.995, 'simple'],
    [0.9989, 'simple'],
    [0.999, 'raised'],
    [0.9995, 'raised'],
    [0.9999, 'cluster'],
    [0.99999, 'high'],
    [0.9999999, 'high'],
  ])('%d is %s', (availability, id) => {
    expect(slideClassOf(unavailabilityOf(availability))?.id).toBe(id);
  });
});

describe('class of nines', () => {
  it('99.99 % is class 4', () => {
    expect(ninesOf(unavailabilityOf(0.9999))).toBe(4);
  });

  it('n nines are class n, and a little less is class n − 1', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 9 }), (n) => {
        expect(ninesOf(unavailabilityOf(Number(`0.${'9'.repeat(n)}`)))).toBe(n);
        expect(ninesOf(10 ** -n * 1.01)).toBe(n - 1);
      }),
    );
  });

  it('computes fractional nines, and infinitely many for no downtime', () => {
    expect(fractionalNines(0.0005)).toBeCloseTo(3.3, 2);
    expect(fractionalNines(1)).toBeCloseTo(0, 8);
    expect(ninesOf(0)).toBe(Number.POSITIVE_INFINITY);
  });
});
