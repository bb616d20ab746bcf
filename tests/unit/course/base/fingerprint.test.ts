import { expect, test } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';

test('equal states have the same fingerprint, whatever the order of their keys', () => {
  expect(fingerprintOf({ a: 1, b: { c: [1, 2], d: null } })).toBe(
    fingerprintOf({ b: { d: null, c: [1, 2] }, a: 1 }),
  );
});

test('a fingerprint changes with any value and with the order of a list', () => {
  const states = [{ a: 1 }, { a: 2 }, { b: 1 }, { a: '1' }, [1, 2], [2, 1], {}, [], 'a', 'b'];
  expect(new Set(states.map(fingerprintOf)).size).toBe(states.length);
});
