import { expect, it } from 'vitest';
import { memoized } from '#widgets/ui/drawings/cast/memoized.ts';

const Part = memoized(() => null);

it.each([
  ['the same values', { x: 1, state: 'on' }, false],
  ['a changed value', { x: 2, state: 'on' }, true],
  ['an added argument', { x: 1, state: 'on', opacity: 0.5 }, true],
  ['a removed argument', { x: 1 }, true],
])('decides whether to draw a part again with %s', (_, next, isDrawn) => {
  expect(new Part({ x: 1, state: 'on' }).shouldComponentUpdate(next)).toBe(isDrawn);
});
