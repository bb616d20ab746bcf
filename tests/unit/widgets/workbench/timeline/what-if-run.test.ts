import { describe, expect, it } from 'vitest';
import type { SavedRun } from '#course/run/saved-run.ts';
import { startSimulation } from '#shell/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';
import { changesFor, createWhatIfRun } from '#widgets/workbench/timeline/what-if-run.ts';

const MINUTE_MS = 60_000;

/** Cuts the power of an HA guest's node after five minutes, then runs for ten more. */
function losePower(scenario: string) {
  const simulation = startSimulation(scenario, 1, { keepsCheckpoints: true });
  const wait = (ms: number) => simulation.apply({ kind: 'advance', ms });
  const open = (host: string): Input => ({ kind: 'shell.open', session: host, host });
  for (const host of Object.keys(simulation.world.hardware.hosts)) simulation.apply(open(host));
  for (const text of ['qm create 100 --name web', 'ha-manager add vm:100']) {
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
    wait(5000);
  }
  wait(5 * MINUTE_MS);
  const faultMs = simulation.nowMs;
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
  wait(10 * MINUTE_MS);
  const run: SavedRun = { scenario, seed: 1, ...simulation.journal };
  return { world: simulation.world, run, faultMs, endMs: simulation.nowMs };
}

describe('a what-if copy of a run', () => {
  const { world, run, faultMs, endMs } = losePower('pair-qdevice');

  it('equals the original at every moment when nothing is changed', async () => {
    const whatIfRun = await createWhatIfRun(run, faultMs, undefined);
    expect(whatIfRun.worldAt(endMs).events).toEqual(world.events);
    expect(whatIfRun.worldAt(faultMs - 1).guests.running.PMX1).toHaveProperty('100');
    expect(whatIfRun.worldAt(endMs).guests.running).toEqual(world.guests.running);
  });

  it('offers only the changes that apply to the run', () => {
    expect(changesFor(world, run, faultMs).map(({ kind }) => kind)).toEqual([
      'no-device',
      'shut-down',
      'later',
    ]);
    const other = losePower('pair');
    expect(changesFor(other.world, other.run, other.faultMs).map(({ kind }) => kind)).toEqual([
      'with-device',
      'shut-down',
      'later',
    ]);
  });

  it('shows that the guest is not recovered without the QDevice', async () => {
    expect(storyView(world, 'en')?.outages[0]).toHaveProperty('untilAtMs');
    const whatIfRun = await createWhatIfRun(run, faultMs, { kind: 'no-device', host: 'zeuge' });
    const story = storyView(whatIfRun.worldAt(endMs), 'en');
    expect(story?.startMs).toBe(faultMs);
    expect(story?.outages[0]?.vmid).toBe('100');
    expect(story?.outages[0]).not.toHaveProperty('untilAtMs');
  });

  it('shows that a QDevice would have helped', async () => {
    const lone = losePower('pair');
    expect(storyView(lone.world, 'en')?.outages[0]).not.toHaveProperty('untilAtMs');
    const whatIfRun = await createWhatIfRun(lone.run, lone.faultMs, {
      kind: 'with-device',
      scenario: 'pair-qdevice',
    });
    expect(storyView(whatIfRun.worldAt(lone.endMs), 'en')?.outages[0]).toHaveProperty('untilAtMs');
  });

  it('shuts the node down instead of cutting its power', async () => {
    const whatIfRun = await createWhatIfRun(run, faultMs, { kind: 'shut-down', host: 'PMX1' });
    const off = whatIfRun
      .worldAt(endMs)
      .events.find(({ type, atMs, host }) => type === 'hardware.power-off' && atMs > 0 && host === 'PMX1');
    expect(off?.data).toEqual({ reason: 'shutdown' });
  });

  it('delays the fault and the current time by the same amount', async () => {
    const whatIfRun = await createWhatIfRun(run, faultMs, { kind: 'later' });
    const story = storyView(whatIfRun.worldAt(endMs), 'en');
    expect(story?.startMs).toBe(faultMs + 5 * MINUTE_MS);
    expect(story?.nowMs).toBe(endMs + 5 * MINUTE_MS);
  });
});
