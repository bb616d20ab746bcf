import { expect, it } from 'vitest';
import { isHelper, isUsualWidth, toleranceOf, VDEV_KINDS } from '#course/quiz/pictures/vdev-kinds.ts';

it.each([
  ['disk', { 1: 0 }],
  ['mirror', { 2: 1, 3: 2 }],
  ['raidz1', { 3: 1, 4: 1, 5: 1 }],
  ['raidz2', { 4: 2, 5: 2 }],
  ['raidz3', { 5: 3 }],
  ['special', { 1: 0, 2: 1 }],
  ['log', { 1: 0, 2: 1 }],
  ['cache', { 1: 0 }],
])('a %s vdev is shown with these numbers of disks, and survives these losses: %j', (kind, expected) => {
  const widths = [1, 2, 3, 4, 5].filter((disks) => isUsualWidth(kind, disks));
  expect(Object.fromEntries(widths.map((disks) => [disks, toleranceOf(kind, disks)]))).toEqual(expected);
});

it('a pool can do without a log or a cache, but not without a special vdev', () => {
  expect(VDEV_KINDS.filter(isHelper)).toEqual(['log', 'cache']);
});
