import { expect, test } from 'vitest';
import { ln } from '#simulator/kernel/logarithm.ts';

test.each([Number.EPSILON, 1e-9, 0.1, 0.5, 0.999_999, 1, 1.999_999, 2, 1e12])('ln(%d)', (value) => {
  expect(ln(value)).toBeCloseTo(Math.log(value), 13);
});
