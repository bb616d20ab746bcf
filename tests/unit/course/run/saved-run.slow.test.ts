import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeRun, encodeRun, type SavedRun } from '#course/run/saved-run.ts';
import type { Input } from '#simulator/kernel/types.ts';

const input: fc.Arbitrary<Input> = fc.oneof(
  fc.record({ kind: fc.constant('toy.count' as const), name: fc.string() }),
  fc.record({ kind: fc.constant('toy.start' as const), name: fc.string(), times: fc.integer() }),
);
const savedRun: fc.Arbitrary<SavedRun> = fc
  .record({
    scenario: fc.string({ maxLength: 40 }),
    seed: fc.integer(),
    steps: fc.array(fc.tuple(fc.nat(100_000), input), { maxLength: 40 }),
    after: fc.nat(100_000),
    outcome: fc.string({ maxLength: 20 }),
  })
  .map(({ scenario, seed, steps, after, outcome }) => {
    let atMs = 0;
    const entries = steps.map(([delay, one]) => {
      atMs += delay;
      return { atMs, input: one };
    });
    return { scenario, seed, entries, endMs: atMs + after, outcome };
  });

describe('a saved run', () => {
  test('survives encoding and decoding, and needs no escaping in a link', async () => {
    await fc.assert(
      fc.property(savedRun, (run) => {
        const text = encodeRun(run);
        expect(text).toMatch(/^[\w-]*$/);
        expect(decodeRun(text)).toEqual({ ok: true, run });
      }),
      { numRuns: 15 },
    );
  });

  test('is still decoded from a link of an earlier version', () => {
    const text = 'wInTetsz9P3vpw5CGQfHDfvLKTxCcyrcrS-16i0fEeiPwIlPJ6D4AOS6RK0b9pLcQ65bN3BgPg';
    const entries = [
      { atMs: 1500, input: { kind: 'toy.count', name: 'Zähler' } },
      { atMs: 4000, input: { kind: 'toy.start', name: 'a', times: 3 } },
    ];
    expect(decodeRun(text)).toEqual({ ok: true, run: { scenario: 'toy', seed: 7, entries, endMs: 9000 } });
  });

  test('never throws when damaged, and is refused with a known reason', async () => {
    await fc.assert(
      fc.property(savedRun, fc.nat(), fc.string({ maxLength: 3 }), (run, at, noise) => {
        const text = encodeRun(run);
        const cut = at % text.length;
        const result = decodeRun(text.slice(0, cut) + noise + text.slice(cut + noise.length + 1));
        if (!result.ok) expect(result.problem).toMatch(/^(not-readable|not-a-run|bad-start|newer-format)$/);
      }),
      { numRuns: 15 },
    );
  });

  test.each([
    ['', 'not-readable'],
    ['%%%', 'not-readable'],
    ['AAAA', 'not-readable'],
    ['x'.repeat(300_000), 'limit-characters'],
  ])('%.12s… is %s', (text, problem) => {
    expect(decodeRun(text)).toMatchObject({ ok: false, problem });
  });

  test('of a later format is recognised without unpacking it', () => {
    expect(decodeRun('3-packed.in+another~way')).toEqual({ ok: false, problem: 'newer-format', detail: '3' });
  });
});
