import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  alignTimeRange,
  lanesOf,
  type TimeRange,
  ticksOf,
  timeRangeOf,
} from '#widgets/workbench/timeline/lanes.ts';
import type { StoryView } from '#widgets/workbench/timeline/story-view.ts';
import { timelineTexts } from '#widgets/workbench/timeline/texts.ts';

const placeOf = (atMs: number, { fromMs, toMs }: TimeRange) => (atMs - fromMs) / (toMs - fromMs);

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
      events: [],
      startMs,
      nowMs,
      steps: steps.map((ms, key) => ({
        key,
        atMs: startMs + ms,
        text: '',
        kind: 'booted',
        about: [],
        isConsequence: true,
      })),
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
  it('has a lane for each node and each guest that was down, and ends open spans at the present', async () => {
    await fc.assert(
      fc.property(story, (view) => {
        const [node, guest] = lanesOf(view, timelineTexts('en'));
        expect(node?.spans.flatMap(({ labels }) => labels)).toEqual(['quorate', 'off', 'booting']);
        expect(node?.spans.at(-1)?.to).toBe(view.nowMs);
        expect(guest).toMatchObject({
          name: 'VM 100',
          spans: [{ from: view.startMs, to: view.outages[0]?.untilAtMs ?? view.nowMs, tone: 'failed' }],
        });
      }),
    );
  });

  it('has two to five ticks at round times', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 10_000, max: 86_400_000 }), (lengthMs) => {
        const ticks = ticksOf(lengthMs);
        expect(ticks.length).toBeGreaterThanOrEqual(2);
        expect(ticks.length).toBeLessThanOrEqual(5);
        expect(ticks.every((ms) => ms % 5000 === 0 && ms < lengthMs)).toBe(true);
      }),
    );
  });

  it('aligns the faults of two stories and uses the same scale for both', async () => {
    await fc.assert(
      fc.property(story, story, (one, other) => {
        const [a, b] = [timeRangeOf(one), timeRangeOf(other)];
        const [x, y] = [alignTimeRange(a, b), alignTimeRange(b, a)];
        expect(x.toMs - x.fromMs).toBeCloseTo(y.toMs - y.fromMs, 3);
        expect(placeOf(one.startMs, x)).toBeCloseTo(placeOf(other.startMs, y), 6);
      }),
    );
  });
});
