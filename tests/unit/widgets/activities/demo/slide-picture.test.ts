import { expect, it } from 'vitest';
import { phasesOnSlide, withoutPastDowntime } from '#widgets/activities/demo/slide-picture.ts';
import { phasesOf } from '#widgets/workbench/timeline/phases.ts';

const STEP_MS = 60_000;

it.each([
  ['ended before the step', 'healthy', { ms: 9000, untilAtMs: 50_000 }, ['unreplicated']],
  ['ended before a node was cut off', 'blocked', { ms: 9000, untilAtMs: 50_000 }, ['unreplicated']],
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

const FAILOVER = 'guest-moved power-cut node-unknown fence guest-starts guest-answers guest-answers';

it.each([
  ['its own', 'guest-starts guest-answers | replication-done configured', 'replication-done'],
  ['the current one, if it has none', 'pool-created guest-moved | configured', 'guest-moved'],
  ['the start, before anything has happened', '|', 'start'],
  [
    'the results of many',
    '| migration-begins guest-moved migration-begins shutdown-begins guest-moved guest-starts guest-answers',
    'guest-moved guest-moved guest-starts guest-answers',
  ],
  ['a fault that lasts', `${FAILOVER} |`, 'power-cut fence guest-answers guest-answers'],
  ['no fault that is repaired', 'power-cut fence powered-on booted | guest-moved', 'guest-moved'],
])('the phases of a step on a slide are %s', (_, history, shown) => {
  // The bar marks the start of the step.
  const words = history.split(' ');
  const events = words.map((kind, at) => ({ kind, atMs: (at + 1) * 1000, about: [], isConsequence: false }));
  const phases = phasesOnSlide(phasesOf(events, 0), (words.indexOf('|') + 1) * 1000);
  expect(phases.map(({ kind }) => kind).join(' ')).toBe(shown);
});
