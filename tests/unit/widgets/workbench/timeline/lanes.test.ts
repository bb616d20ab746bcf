import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  lanesOf,
  placeOf,
  sameLength,
  stretchOf,
  ticksOf,
} from '../../../../../src/widgets/workbench/timeline/lanes.ts';
import type { StoryView } from '../../../../../src/widgets/workbench/timeline/story-view.ts';

const story = fc
  .record({
    startMs: fc.nat(10_000_000),
    steps: fc.array(fc.nat(3_600_000), { minLength: 1 }),
    offMs: fc.nat(600_000),
    awayMs: fc.option(fc.integer({ min: 1, max: 900_000 })),
  })
  .map(({ startMs, steps, offMs, awayMs }): StoryView => {
    const nowMs = startMs + Math.max(...steps, offMs, awayMs ?? 0);
    return {
      originMs: 0,
      phases: [],
      startMs,
      nowMs,
      steps: steps.map((ms, key) => ({ key, atMs: startMs + ms, text: '' })),
      nodes: [
        {
          name: 'PMX1',
          spans: [
            { state: 'quorate', sinceMs: startMs - 180_000, untilAtMs: startMs },
            { state: 'off', sinceMs: startMs, untilAtMs: startMs + offMs },
            { state: 'boots', sinceMs: startMs + offMs },
          ],
        },
      ],
      outages: [
        {
          vmid: '100',
          label: 'VM 100',
          sinceMs: startMs,
          ...(awayMs === null ? {} : { untilAtMs: startMs + awayMs }),
          span: '',
          records: 0,
        },
      ],
    };
  });

describe('a story drawn to scale', () => {
  it('keeps every block within the picture and in the order of time', () => {
    fc.assert(
      fc.property(story, (view) => {
        for (const { blocks } of lanesOf(view, stretchOf(view))) {
          for (const { left, width } of blocks) {
            expect(left).toBeGreaterThanOrEqual(0);
            expect(width).toBeGreaterThanOrEqual(0);
            expect(left + width).toBeLessThanOrEqual(100 + 1e-9);
          }
          const lefts = blocks.map(({ left }) => left);
          expect(lefts).toEqual(lefts.toSorted((a, b) => a - b));
        }
      }),
    );
  });

  it('has two to five round times on its axis', () => {
    fc.assert(
      fc.property(fc.integer({ min: 10_000, max: 86_400_000 }), (lengthMs) => {
        const ticks = ticksOf(lengthMs);
        expect(ticks.length).toBeGreaterThanOrEqual(2);
        expect(ticks.length).toBeLessThanOrEqual(5);
        expect(ticks.every((ms) => ms % 5000 === 0 && ms < lengthMs)).toBe(true);
      }),
    );
  });

  it('puts two faults at the same place, and a minute is as long in both', () => {
    fc.assert(
      fc.property(story, story, (one, other) => {
        const [a, b] = [stretchOf(one), stretchOf(other)];
        const [x, y] = [sameLength(a, b), sameLength(b, a)];
        expect(x.toMs - x.fromMs).toBeCloseTo(y.toMs - y.fromMs, 3);
        expect(placeOf(one.startMs, x)).toBeCloseTo(placeOf(other.startMs, y), 6);
      }),
    );
  });
});
