import { expect, test } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { positionAt, segmentsOf, timeAt } from '#widgets/workbench/timeline/phases.ts';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';

const simulation = simulationOf(DUAL_NODE);
simulation.apply({ kind: 'advance', ms: 10_000 });
simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
simulation.apply({ kind: 'advance', ms: 1_800_000 });
const phases = storyView(simulation.world, 'en', simulation.startMs)?.phases ?? [];
const segments = segmentsOf(phases, simulation.nowMs, 70, ({ kind }) => kind);

test('a failover is shown from the power cut to the returning VM, without the setup', () => {
  expect(phases.slice(0, 4).map(({ kind }) => kind)).toEqual(['start', 'power-cut', 'node-unknown', 'fence']);
  expect(phases[1]?.atMs).toBe(simulation.startMs + 10_000);
  expect(phases.at(-1)).toMatchObject({ kind: 'guest-answers', about: ['VM 100'] });
});

test('short phases stay readable beside a long one', () => {
  for (const { width } of segments) expect(width).toBeGreaterThan(0.07);
});

test('a narrow strip drops the oldest phases instead of squeezing their labels', () => {
  const narrow = segmentsOf(phases, simulation.nowMs, 22, () => 'corosync-qnetd running');
  expect(narrow.map(({ kind }) => kind)).toEqual(['earlier', 'guest-answers']);
  expect([timeAt(narrow, 0), timeAt(narrow, 1)]).toEqual([simulation.startMs, simulation.nowMs]);
});

test('the slider covers the whole run, and position and time agree', () => {
  expect([timeAt(segments, 0), timeAt(segments, 1)]).toEqual([simulation.startMs, simulation.nowMs]);
  for (let step = 0; step <= 20; step++)
    expect(positionAt(segments, timeAt(segments, step / 20))).toBeCloseTo(step / 20);
});

test('a clean shutdown reports the downtime of the guests that it stopped first', () => {
  const run = simulationOf(DUAL_NODE);
  run.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  run.apply({ kind: 'shell.line', session: 'PMX1', text: 'poweroff' });
  run.apply({ kind: 'advance', ms: 600_000 });
  expect(
    storyView(run.world, 'en')
      ?.outages.map(({ label }) => label)
      .sort(),
  ).toEqual(['CT 101', 'VM 100']);
});

test('a second fault keeps the open outages in view, and a container keeps its CT label with all nodes off', () => {
  const run = simulationOf(DUAL_NODE);
  for (const host of ['PMX1', 'PMX2']) {
    run.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host } });
    run.apply({ kind: 'advance', ms: 30_000 });
  }
  expect(
    storyView(run.world, 'en')
      ?.outages.map(({ label }) => label)
      .sort(),
  ).toEqual(['CT 101', 'VM 100']);
});
