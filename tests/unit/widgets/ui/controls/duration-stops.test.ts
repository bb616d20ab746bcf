import { expect, it } from 'vitest';
import { hoursOf } from '../../../../../src/availability/notation/time-unit.ts';
import { nearestStop, stopsBetween } from '../../../../../src/widgets/ui/controls/duration-stops.ts';

const stops = stopsBetween(0, Number.POSITIVE_INFINITY);

it('the stops rise, and no arrow key gets stuck', () => {
  expect(stops.toSorted((a, b) => hoursOf(a) - hoursOf(b))).toEqual(stops);
  expect(stops.map((stop) => nearestStop(stops, stop))).toEqual([...stops.keys()]);
});

it('a typed value moves the slider to the nearest stop or to its end', () => {
  expect([1e-9, 0.51, 1e9].map((value) => stops[nearestStop(stops, { value, unit: 'h' })])).toEqual([
    { value: 1, unit: 's' },
    { value: 30, unit: 'min' },
    { value: 100, unit: 'a' },
  ]);
});
