import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hashTableOrder } from '#simulator/pmxcfs/hash-order.ts';

describe('hashTableOrder', () => {
  it('matches the recorded order', () => {
    expect(hashTableOrder([100, 101, 200])).toEqual([100, 200, 101]);
  });

  it('returns every key exactly once', async () => {
    const keys = fc.uniqueArray(fc.integer({ min: 100, max: 999_999 }), { maxLength: 300 });
    await fc.assert(
      fc.property(keys, (given) => {
        expect(hashTableOrder(given).toSorted((a, b) => a - b)).toEqual(given.toSorted((a, b) => a - b));
      }),
    );
  });
});
