import { expect, it } from 'vitest';
import { secondsToAnnounce } from '#widgets/activities/demo/wait-notice.ts';

it.each([
  [4000, []],
  [14_000, [15]],
  [23_000, [25, 10]],
  [90_000, [90, 10]],
])('a wait of %i ms is announced as %j seconds', (waitMs, expected) => {
  const said: number[] = [];
  for (let leftMs = waitMs; leftMs > -1000; leftMs -= 250) {
    const seconds = secondsToAnnounce(leftMs, said.at(-1));
    if (seconds !== undefined) said.push(seconds);
  }
  expect(said).toEqual(expected);
});
