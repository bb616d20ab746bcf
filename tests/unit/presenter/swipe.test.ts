import { expect, it } from 'vitest';
import { swipeOf } from '#presenter/talk/swipe.ts';

const from = { x: 500, y: 300 };

it('a swipe to the left goes to the next slide, a swipe to the right goes back', () => {
  expect(swipeOf(from, { x: 400, y: 320 })).toBe('next');
  expect(swipeOf(from, { x: 600, y: 290 })).toBe('back');
});

it('a tap or a scroll does not change the slide', () => {
  expect(swipeOf(from, { x: 480, y: 300 })).toBeUndefined();
  expect(swipeOf(from, { x: 420, y: 100 })).toBeUndefined();
});
