import { expect, it } from 'vitest';
import { lossKind } from '#course/demo/loss-kind.ts';

it.each([
  [0, 300, 'none'],
  [17, 300, 'fresh'],
  [240, 300, 'interval'],
  [310, 300, 'interval'],
  [900, 900, 'interval'],
  [900, 300, 'overdue'],
  [65, undefined, 'off'],
])('a loss of %i s with a worst case of %s s is %s', (lostS, worstS, kind) => {
  expect(lossKind({ downtimeMs: 1, lostMs: lostS * 1000, worstLossMs: worstS && worstS * 1000 })).toBe(kind);
});
