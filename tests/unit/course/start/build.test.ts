import { describe, expect, it } from 'vitest';
import { answersOn, isQuorate, memberCount } from '#course/exercise/facts/cluster.ts';
import { parseStart } from '#course/start/schema.ts';
import { loadSimulation, simulationOf } from '#course/start/simulation.ts';
import type { SetupEntry } from '#course/start/start.ts';
import { drawFailures } from '#course/three-architectures/random-faults.ts';
import { runTimeline } from '#course/three-architectures/run.ts';
import { faultPresets } from '#course/three-architectures/timeline.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { storiesOf } from '#simulator/story/stories.ts';
import { loadSetup } from '#site/exercises/index.ts';
import { sessionStart } from '#site/sessions/session-start.ts';
import { customCluster, SEVEN_NODES } from './custom-cluster.ts';

const withSetup = (...setup: SetupEntry[]) =>
  simulationOf({ cluster: 'pair', setup }, { keepsCheckpoints: true });

describe('the schema', () => {
  it.each(Object.values(presets))('keeps every field of $name', (cluster) => {
    expect(parseStart({ cluster })).toEqual({ ok: true, start: { cluster } });
  });

  const spec = customCluster(1);
  const [host] = spec.hosts;
  it.each([
    [{ cluster: 'pair', release: '6.4' }, 'release: expected one of 9.2, 8.4, 7.3, 9.1'],
    [{ cluster: 'pair', steup: [] }, "unknown field 'steup'"],
    [{ cluster: { ...spec, hosts: [host, host] } }, "duplicate host 'hv-muc-a'"],
    [{ cluster: { ...spec, clientNetwork: 'lan' } }, "unknown network 'lan'"],
    [{ cluster: { ...spec, hosts: [{ ...host, name: 'a b' }] } }, 'cluster.hosts.0.name: expected'],
    [{ cluster: { ...spec, hosts: [{ ...host, name: 'constructor' }] } }, 'reserved'],
    [{ cluster: { ...spec, hosts: [{ ...host, role: 'nas' }] } }, 'cluster.hosts.0.role: expected one of'],
  ])('names the cause of error %#', (start, reason) => {
    expect(parseStart(start)).toEqual({ ok: false, reason: expect.stringContaining(reason) });
  });
});

describe('a setup', () => {
  it.each<[SetupEntry[], RegExp]>([
    [['PMX1# cat /missing'], /'PMX1# cat \/missing' exited with 1, expected 0.*No such file/],
    [[{ line: 'PMX1# true', exit: 1 }], /exited with 0, expected 1/],
    [['PMX1# done'], /exited with 2/],
    [['PMX1# read x; sleep 1; false', 'PMX1< yes'], /exited with 1/],
    [['PMX1# read x'], /waiting for input/],
    [['PMX1# sleep 2h'], /did not finish/],
    [['@ fault power-off PMX2', 'PMX2# true'], /PMX2 is down/],
    [['PMX9# true'], /no host 'PMX9'/],
    [['@ fault power-off PMX9'], /PMX9/],
    [['@ fault unplug PMX1 eth7'], /eth7/],
    [['@ fault pull-disk PMX1 sdz'], /sdz/],
    [['@ advance 25h'], /24 hours/],
  ])('refuses %j', (setup, message) => {
    expect(() => withSetup(...setup)).toThrow(message);
  });

  it('continues after an expected failure and waits for slow commands', () => {
    expect(withSetup({ line: 'PMX1# false', exit: 1 }, 'PMX1# sleep 300').startMs).toBe(300_000);
  });

  it('is hidden from history, scrollback, undo, rewind and explain', () => {
    const simulation = withSetup(
      'PMX1# echo secret',
      'PMX2# echo secret',
      '@ fault power-off PMX2',
      '@ advance 30s',
    );
    expect(simulation.undo()).toBe(false);
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text: 'history; explain' });
    const shown = simulation.world.output.map(({ text }) => text).join('');
    expect(shown).toContain('1  history');
    expect(shown).not.toContain('secret');
    expect(storiesOf(simulation.world)).toEqual([]);
    simulation.rewindToTime(0);
    expect([simulation.nowMs, isQuorate(simulation.world, 'PMX1')]).toEqual([30_000, false]);
  });

  it('stays visible to explain in a transcript that calls it', () => {
    const start = sessionStart({
      start: 'pair',
      before: ['@ fault power-off PMX2'],
      lines: ['PMX1# explain'],
    });
    expect(storiesOf(simulationOf(start).world)).toHaveLength(1);
  });

  it('gives each run its own copy of the cached World', () => {
    const first = withSetup('PMX1# touch a');
    const initial = structuredClone(first.world);
    first.apply({ kind: 'shell.line', session: 'PMX1', text: 'rm a' });
    expect(withSetup('PMX1# touch a').world).toEqual(initial);
  });

  it('plays referenced steps and reports those that fail or do not exist', async () => {
    const load = (...setup: SetupEntry[]) => loadSimulation({ cluster: 'empty-pair', setup }, loadSetup);
    expect(memberCount((await load({ demo: 'join' })).world, 'PMX1')).toBe(1);
    expect(memberCount((await load({ lab: 'LAB-02' })).world, 'PMX1')).toBe(2);
    await expect(load({ lab: 'LAB-99' })).rejects.toThrow("no exercise 'LAB-99'");
    await expect(load('@ fault power-off PMX2', { lab: 'LAB-02' })).rejects.toThrow('PMX2 is down');
  });
});

describe('a cluster with custom names', () => {
  it('fails over', () => {
    const simulation = simulationOf(SEVEN_NODES);
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'hv-muc-c' } });
    simulation.apply({ kind: 'advance', ms: 300_000 });
    expect(answersOn(simulation.world, 'hv-muc-a', '4711')).toBe(true);
  });

  it('has an outage when the cable of the client network is pulled', () => {
    const simulation = simulationOf(SEVEN_NODES);
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'unplug', host: 'hv-muc-c', nic: 'ens1f0' } });
    expect(answeredSpans(simulation.world, '4711').at(-1)?.untilAtMs).toBe(simulation.nowMs);
  });

  it('runs in the architecture comparison and in the simulated years', () => {
    const run = runTimeline('dual-node', faultPresets.F5, customCluster(3));
    expect(run?.world.guests.answering['100']?.map(({ host }) => host)).toEqual(['hv-muc-a', 'hv-muc-b']);
    const rates = { mttfHours: 100, repairHours: 1, commonShare: 0.1, unnoticedHours: 0 };
    const failed = drawFailures('dual-node', rates, 2000, 1, customCluster(2)).flatMap(({ hosts }) => hosts);
    expect(new Set(failed)).toEqual(new Set(['hv-muc-a', 'hv-muc-b']));
  });
});
