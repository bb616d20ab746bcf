import { expect, it } from 'vitest';
import { DemoPlayer } from '#course/demo/player.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { longestIntervalMs } from '#course/exercise/facts/replication-interval.ts';
import { simulationTarget } from '#course/script/target.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { betAnswer } from '#site/worlds/fault-runs.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';

const MINUTE_MS = 60_000;

it.each([
  ['*/5', 5],
  ['*/1', 1],
  ['*/25', 25],
  ['2,22:30', 20 * 60],
  ['mon..fri 8..17:00/15', 62 * 60 + 15],
  ['monthly', 31 * 24 * 60],
  ['2026-03-03 10:00', undefined],
  ['2020-01-01', undefined],
  ['sometimes', undefined],
])('the schedule %s leaves at most %s minutes between runs', (schedule, minutes) => {
  expect(longestIntervalMs(schedule, Date.UTC(2026, 2, 2, 9) / 1000)).toBe(minutes && minutes * MINUTE_MS);
});

it.each([
  ["pvesr update 100-0 --schedule '*/30'", 30 * MINUTE_MS],
  ["pvesr update 101-0 --schedule '*/30'", 5 * MINUTE_MS],
  ['pvesr disable 100-0', undefined],
])('the worst-case loss depends on the job at the time of the power cut: %s', (text, worstLossMs) => {
  const simulation = simulationOf(DUAL_NODE);
  openSessions(simulation, 'en');
  simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
  simulation.apply({ kind: 'advance', ms: 5000 });
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
  simulation.apply({ kind: 'advance', ms: 5 * MINUTE_MS });
  simulation.apply({ kind: 'shell.line', session: 'PMX2', text: 'pvesr update 100-0 --schedule hourly' });
  simulation.apply({ kind: 'advance', ms: 5000 });
  expect(measurePowerCut(simulation.world)).toMatchObject({ worstLossMs });
});

it('the bet has a worst case only where there is replication', () => {
  expect(betAnswer('dual-node', 'en').worstLossMs).toBe(5 * MINUTE_MS);
  expect(betAnswer('single-node', 'en').worstLossMs).toBeUndefined();
});

it('the demo’s picture tracks the unreplicated data of VM 100, which matches the loss at the power cut', async () => {
  const { start, steps } = await loadExercise('live-demo');
  const simulation = simulationOf(start);
  const player = new DemoPlayer(steps, simulationTarget(simulation));
  const labels = new Set<string | undefined>();
  let atCut: unknown;
  player.play();
  while (player.state.kind === 'playing') {
    const isWaiting = player.next().kind === 'wait';
    if (isWaiting) simulation.apply({ kind: 'advance', ms: 250 });
    const isOff = simulation.world.hardware.hosts.PMX1.power === 'off';
    if (isWaiting && (isOff || simulation.nowMs % 1000 >= 250)) continue;
    const { nodes, summary } = clusterView(simulation.world, 'en');
    const counter = summary?.counters[1];
    labels.add(counter?.label.replace(/\s/g, ' '));
    if (!isOff && !labels.has('VM 100 data lost')) atCut = [counter?.ms, nodes[1].guests[0]?.status];
  }
  expect([...labels]).toEqual([undefined, 'Last replication', 'VM 100 data at risk', 'VM 100 data lost']);
  expect(atCut).toEqual([32_000, 'replica, 32\u00a0s']);
  const cut = measurePowerCut(simulation.world);
  expect([Math.round(cut.lostMs / 1000), cut.worstLossMs]).toEqual([32, 5 * MINUTE_MS]);
});
