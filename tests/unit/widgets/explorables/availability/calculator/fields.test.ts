import { expect, it } from 'vitest';
import {
  type CalculatorState,
  shareable,
  toggleOffer,
} from '#widgets/explorables/availability/calculator/comparison.ts';
import {
  applyDefinitions,
  applyEntry,
  chooseSought,
} from '#widgets/explorables/availability/calculator/entry.ts';
import { FIELDS, isSameCalculation } from '#widgets/explorables/availability/calculator/fields.ts';
import { calculatorCodec, calculatorPresets } from '#widgets/explorables/availability/calculator/settings.ts';
import { toolCodec } from '#widgets/explorables/availability/calculator/tool-link.ts';

const { server } = calculatorPresets;
/** Every setting differs from the calculator's initial one. */
const own: CalculatorState = {
  sought: 'mttr',
  mtbf: { value: 900, unit: 'h' },
  mttr: { value: 2, unit: 'h' },
  goal: 0.999,
  convention: 'cycle',
  year: 'leap',
  month: 30,
  service: { text: 'Mo-Fr 8-18', weekHours: 50, days: 5 },
  devices: 12,
  period: { value: 5, unit: 'a' },
};
const KEYS = Object.keys(FIELDS) as (keyof typeof FIELDS)[];
const throughLink = (codecOf: typeof toolCodec, state: CalculatorState) => {
  const codec = codecOf('calculator', server);
  return codec.decode(codec.encode(state));
};

it('has an example of every setting', () => {
  for (const key of KEYS) expect(own[key], key).not.toEqual(server[key]);
});

it.each<[string, CalculatorState | null | undefined, string[]]>([
  ['an availability', applyEntry(own, { of: 'availability', value: 0.99 }), ['goal']],
  ['a time', applyEntry(own, { of: 'mtbf', value: { value: 1, unit: 'a' } }), ['mtbf']],
  ['a definition', applyDefinitions(own, { year: 'mean' }), ['year']],
  ['another calculated value', chooseSought(own, 'mtbf'), ['sought', 'mttr']],
  ['an offer', toggleOffer(own, 'mtbf'), ['sought', 'mtbf', 'mttr']],
  ['an offer that is taken back', toggleOffer(toggleOffer(own, 'mtbf'), 'mtbf'), []],
  ["a lesson's link", throughLink(calculatorCodec, shareable(own)), []],
  ["the tool's link", throughLink(toolCodec, own), ['mttr']],
])('%s keeps every other setting', (_name, state, changed) => {
  for (const key of KEYS.filter((key) => !changed.includes(key))) expect(state?.[key], key).toEqual(own[key]);
});

it('compares calculations by the values that the formula uses', () => {
  expect(
    isSameCalculation(own, { ...own, mtbf: { value: 37.5, unit: 'd' }, mttr: server.mttr, devices: 1 }),
  ).toBe(true);
  for (const key of ['sought', 'mtbf', 'goal', 'convention'] as const)
    expect(isSameCalculation(own, { ...own, [key]: server[key] }), key).toBe(false);
});
