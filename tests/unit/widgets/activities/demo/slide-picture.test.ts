import { expect, it } from 'vitest';
import {
  isPhaseShownOnSlide,
  withoutPastDowntime,
} from '../../../../../src/widgets/activities/demo/slide-picture.ts';

const STEP_MS = 60_000;

it.each([
  ['ended before the step', 'healthy', { ms: 9000, untilAtMs: 50_000 }, ['unreplicated']],
  ['never happened', 'healthy', { ms: 0 }, ['unreplicated']],
  ['ended in the step', 'healthy', { ms: 9000, untilAtMs: 70_000 }, ['downtime', 'unreplicated']],
  ['lasts', 'healthy', { ms: 9000, tone: 'failed' }, ['downtime', 'unreplicated']],
  ['is over while a node is down', 'failed', { ms: 9000, untilAtMs: 50_000 }, ['downtime', 'unreplicated']],
])('chooses the counters of a slide for a downtime that %s', (_, tone, downtime, shown) => {
  const counters = [
    { id: 'downtime', ...downtime },
    { id: 'unreplicated', ms: 0 },
  ];
  const { summary } = withoutPastDowntime({ nodes: [{ tone }], summary: { counters } }, STEP_MS);
  expect(summary.counters.map(({ id }) => id)).toEqual(shown);
});

it.each([
  ['earlier', 'unknown', 0, true],
  ['guest-moved', 'healthy', 50_000, false],
  ['power-cut', 'failed', 50_000, true],
  ['migration-begins', 'unknown', STEP_MS, true],
  ['configured', 'unknown', 70_000, false],
])('decides whether the audience sees the phase %s', (kind, state, atMs, isShown) => {
  expect(isPhaseShownOnSlide({ kind, state, atMs }, STEP_MS)).toBe(isShown);
});
