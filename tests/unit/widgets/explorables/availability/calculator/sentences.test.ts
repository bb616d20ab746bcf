import { expect, it } from 'vitest';
import { downtimeText } from '../../../../../../src/widgets/explorables/availability/calculator/sentences.ts';

it.each([
  [2.19, '2 h 11 min'],
  [1.095, '1 h 6 min'],
  [1.9999, '2 h'],
  [0.024, '1 min 26 s'],
  [0.0024, '8,64 s'],
])('shows a downtime of %d hours as %s', (hours, expected) => {
  expect(downtimeText('de', hours).replace(/\s/g, ' ')).toBe(expected);
});
