import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PAUSE_LIMIT_MS, precopy } from '#simulator/migration/memory.ts';

const GIB = 2 ** 30;
const memory = fc.integer({ min: 1, max: 512 });

describe("the pre-copy of a running VM's memory", () => {
  it('ends in a pause within the limit, also when the VM writes faster than can be sent', async () => {
    await fc.assert(
      fc.property(memory, fc.integer({ min: 0, max: 20 }), (gib, dirtyGibPerSecond) => {
        expect(precopy(gib * GIB, dirtyGibPerSecond * GIB, GIB).pauseMs).toBeLessThanOrEqual(PAUSE_LIMIT_MS);
      }),
    );
  });

  it('takes longer the more memory there is', async () => {
    await fc.assert(
      fc.property(memory, memory, (a, b) => {
        const [less, more] = a < b ? [a, b] : [b, a];
        expect(precopy(less * GIB).copyMs).toBeLessThanOrEqual(precopy(more * GIB).copyMs);
      }),
    );
  });

  it('takes memory ÷ (bandwidth − rate of change) when the VM does not write too fast', () => {
    const { copyMs, rounds } = precopy(16 * GIB, 0.2 * GIB, GIB);
    expect(copyMs).toBeGreaterThan(19_000);
    expect(copyMs).toBeLessThan(20_001);
    expect(rounds.every(({ throttle }) => throttle === 0)).toBe(true);
  });

  it('throttles a VM that dirties its memory as fast as it is sent', () => {
    const { rounds } = precopy(16 * GIB, GIB, GIB);
    expect(rounds[0]?.throttle).toBe(0);
    expect(rounds[1]?.throttle).toBe(0.2);
    expect(rounds.at(-1)?.throttle).toBeGreaterThan(0.5);
  });
});
