import { expect, test } from 'vitest';
import { memoize } from '#simulator/kernel/memoize.ts';
import { drawInt, drawInts } from '#simulator/kernel/random.ts';

test('a memoised function caches recent texts and evicts older ones', () => {
  const read: string[] = [];
  const length = memoize((text) => {
    read.push(text);
    return { length: text.length };
  }, 2);
  const asked = ['a', 'bb', 'a', 'ccc', 'bb', 'dddd', 'eeeee', 'a'];
  expect(asked.map((text) => length(text).length)).toEqual([1, 2, 1, 3, 2, 4, 5, 1]);
  expect(read).toEqual(['a', 'bb', 'ccc', 'dddd', 'eeeee', 'a']);
  length.prime('ffffff', { length: 6 });
  expect(length('ffffff')).toEqual({ length: 6 });
  expect(read).toHaveLength(6);
});

test('drawInts yields the same numbers and stream state as repeated drawInt', () => {
  const [one, other] = [
    { seed: 7, streams: {} },
    { seed: 7, streams: {} },
  ];
  const singly = Array.from({ length: 30 }, () => drawInt(one, 'x', 0, 63));
  expect([...drawInts(other, 'x', 22, 0, 63), ...drawInts(other, 'x', 8, 0, 63)]).toEqual(singly);
  expect(other).toEqual(one);
});
