import { describe, expect, it } from 'vitest';
import {
  bins,
  expectations,
  hoursOf,
  summarise,
} from '#widgets/explorables/availability/thousand-years/model.ts';
import { yearsCodec } from '#widgets/explorables/availability/thousand-years/settings.ts';

const { initial } = yearsCodec('years');

describe('simulated years', () => {
  it('are each in one class of downtime', () => {
    const summary = summarise([0, 0, 0.05, 0.5, 8, 50]);
    expect(bins.map(({ id }) => id)).toEqual(['none', 'high', 'cluster', 'simple', 'more']);
    expect(summary?.counts).toEqual([2, 1, 1, 1, 1]);
    expect(summary?.meanHours).toBeCloseTo(58.55 / 6);
    expect(summarise([])).toBeUndefined();
  });
});

describe('the downtime predicted by the formula', () => {
  it('comes from one repair every three years for one node, and from common-cause failures for several', () => {
    const hours = (common: typeof initial.common) =>
      expectations({ ...initial, common }).map(({ formula }) => hoursOf(formula));
    expect(hours('0')[0]).toBeCloseTo(2.67, 2);
    expect(hours('0')[1]).toBeLessThan(5 / 3600);
    expect(hours('5')[1]).toBeCloseTo(0.05 * 2.67, 2);
  });
});
