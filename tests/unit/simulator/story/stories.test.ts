/** Tests stories: the causal chains of steps, from a fault to its effects, that `explain` prints. */
import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { type PresetName, presets } from '#simulator/scenarios/presets.ts';
import { outagesOf } from '#simulator/story/outages.ts';
import type { StepKind, StoryStep } from '#simulator/story/step.ts';
import { type Story, storiesOf, storyOfGuest } from '#simulator/story/stories.ts';
import { openShell } from '../../support/shell.ts';

/** A cluster with guest 100, an HA resource, running on `node`. */
function cluster(preset: PresetName, node: string): Simulation<ShellWorld> {
  const pveFiles = {
    [`nodes/${node}/qemu-server/100.conf`]: 'memory: 2048\nname: web1\n',
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
  };
  const simulation = startSimulation({ ...presets[preset], pveFiles, runningForMs: 240_000 }, 1);
  simulation.apply({ kind: 'advance', ms: 5000 });
  return simulation;
}

function injectAndWait(
  simulation: Simulation<ShellWorld>,
  seconds: number,
  ...faults: readonly Fault[]
): Story {
  for (const fault of faults) simulation.apply({ kind: 'hardware.fault', fault });
  return wait(simulation, seconds);
}

function wait(simulation: Simulation<ShellWorld>, seconds: number): Story {
  simulation.apply({ kind: 'advance', ms: seconds * 1000 });
  return lastStory(simulation);
}

function type(simulation: Simulation<ShellWorld>, host: string, text: string, seconds: number): Story {
  openShell(simulation).type(host, text);
  return wait(simulation, seconds);
}

function lastStory({ world }: Simulation<ShellWorld>): Story {
  const story = storiesOf(world, (event) =>
    event.type === 'shell.command' && 'line' in event.data ? event.data.line : undefined,
  ).at(-1);
  if (story === undefined) throw new Error('Nothing has failed.');
  return story;
}

const off = (host: string): Fault => ({ kind: 'power-off', host });
const unplug = (host: string, nic: string): Fault => ({ kind: 'unplug', host, nic });
const kinds = ({ steps }: Story): StepKind[] => steps.map(({ what }) => what.kind);

function find({ faults, steps }: Story, kind: StepKind, about?: string): StoryStep {
  const step = [...faults, ...steps].find(
    ({ what, about: names }) => what.kind === kind && (about === undefined || names.includes(about)),
  );
  if (step === undefined) throw new Error(`No step '${kind}'.`);
  return step;
}

/** Returns the kind of this step, followed by the kinds of its causes. */
function chain(step: StoryStep): StepKind[] {
  return [step.what.kind, ...(step.because ? chain(step.because) : [])];
}

const FAILOVER: readonly StepKind[] = [
  'guest-answers',
  'guest-starts',
  'recovered',
  'lock-free',
  'fence',
  'node-unknown',
];

describe('the story of a node that loses its power', () => {
  it('leads from the fault to the guest that answers again, and names each wait', () => {
    const simulation = cluster('trio', 'PMX3');
    const story = injectAndWait(simulation, 200, off('PMX3'));
    expect(chain(find(story, 'guest-answers'))).toEqual([
      ...FAILOVER,
      'quorum-kept',
      'left-out',
      'token-lost',
      'power-cut',
    ]);
    expect(find(story, 'token-lost').waitedFor).toMatchObject({ what: 'token', ms: 3125 });
    const lockFree = find(story, 'lock-free');
    expect(lockFree.waitedFor).toMatchObject({ what: 'lock-lifetime', ms: 120_000 });
    expect(lockFree.atMs).toBeGreaterThanOrEqual((lockFree.waitedFor?.sinceMs ?? Number.NaN) + 120_000);
    const fence = find(story, 'fence');
    expect(fence.atMs - (fence.waitedFor?.sinceMs ?? Number.NaN)).toBeGreaterThanOrEqual(60_000);
    const [outage] = outagesOf(simulation.world, story);
    expect(outage).toMatchObject({ vmid: '100', name: 'web1', sinceMs: 5000 });
    expect(outage?.untilAtMs).toBe(find(story, 'guest-answers').atMs);
    expect(outage?.obstacle).toBeUndefined();
  });

  it('needs a new CRM master first when the node was the master', () => {
    const simulation = cluster('trio', 'PMX2');
    const early = injectAndWait(simulation, 50, off('PMX2'));
    expect(outagesOf(simulation.world, early)[0]?.obstacle).toMatchObject({ kind: 'manager-lock' });
    const story = wait(simulation, 250);
    const steps = chain(find(story, 'guest-answers'));
    expect(steps).toEqual([...FAILOVER, 'new-manager', 'quorum-kept', 'left-out', 'token-lost', 'power-cut']);
    expect(find(story, 'new-manager').waitedFor?.what).toBe('lock-lifetime');
    expect(find(story, 'lock-free').waitedFor, 'expired long ago').toBeUndefined();
  });
});

it('reports an outage while the client network is unplugged, although HA does not react', () => {
  const simulation = cluster('trio', 'PMX3');
  const story = injectAndWait(simulation, 60, unplug('PMX3', 'eno1'));
  expect(outagesOf(simulation.world, story)).toMatchObject([
    { vmid: '100', sinceMs: 5000, obstacle: { kind: 'unreached', node: 'PMX3' } },
  ]);
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'plug', host: 'PMX3', nic: 'eno1' } });
  expect(outagesOf(simulation.world, lastStory(simulation))).toMatchObject([
    { sinceMs: 5000, untilAtMs: 65_000 },
  ]);
});

it('reports no wait for an LRM round when the guest is started manually', () => {
  const simulation = startSimulation(presets.pair, 1);
  simulation.apply({ kind: 'shell.open', session: 'before', host: 'PMX1' });
  simulation.apply({ kind: 'shell.line', session: 'before', text: 'qm create 100; qm start 100' });
  simulation.apply({ kind: 'advance', ms: 60_000 });
  const story = type(simulation, 'PMX1', 'qm stop 100; sleep 5; qm start 100', 60);
  expect(find(story, 'guest-starts').waitedFor).toBeUndefined();
});

describe('the story of an isolated node that keeps running', () => {
  it('gives the last watchdog update, why the updates stopped, and the reset before the guest moves', () => {
    const simulation = cluster('trio', 'PMX3');
    const story = injectAndWait(simulation, 200, unplug('PMX3', 'eno2'), unplug('PMX3', 'eno3'));
    expect(story.faults.map(({ what }) => what.kind)).toEqual(['cable-out', 'cable-out']);
    const reset = find(story, 'watchdog-reset');
    expect(chain(reset).slice(0, 4)).toEqual([
      'watchdog-reset',
      'watchdog-expired',
      'lock-lost',
      'quorum-lost',
    ]);
    expect(reset.because?.waitedFor?.sinceMs).toBeLessThan(story.faults[0]?.atMs ?? 0);
    expect(find(story, 'guest-lost').because).toBe(reset);
    expect(find(story, 'recovered').atMs).toBeGreaterThan(reset.atMs);
    expect(kinds(story)).not.toContain('link-down');
  });
});

describe('the story of a service that is killed', () => {
  it('leads from a dead corosync through the lost lock to a reset, and then to the wait for that lock', () => {
    const simulation = cluster('pair-qdevice', 'PMX2');
    const story = injectAndWait(simulation, 200, { kind: 'kill-unit', host: 'PMX2', unit: 'corosync' });
    expect(chain(find(story, 'guest-lost', '100'))).toEqual([
      'guest-lost',
      'watchdog-reset',
      'watchdog-expired',
      'lock-lost',
      'corosync-missed',
      'unit-died',
    ]);
    const regained = find(story, 'lock-regained');
    expect(regained.waitedFor).toMatchObject({ what: 'lock-lifetime', ms: 120_000 });
    expect(find(story, 'guest-starts').because).toBe(regained);
  });

  it.each([
    ['pve-ha-lrm', 'LRM'],
    ['watchdog-mux', 'watchdog-mux'],
  ])('reports no timeout when %s itself has died', (unit, client) => {
    const simulation = cluster('pair-qdevice', 'PMX1');
    const story = injectAndWait(simulation, 30, { kind: 'kill-unit', host: 'PMX1', unit });
    expect(find(story, 'watchdog-orphaned').what).toMatchObject({ client });
    expect(chain(find(story, 'watchdog-reset'))).toEqual([
      'watchdog-reset',
      'watchdog-orphaned',
      'unit-died',
    ]);
    expect(find(story, 'watchdog-orphaned').waitedFor).toBeUndefined();
  });
});

describe('the story of a clean node shutdown', () => {
  it('reports no lost link', () => {
    const simulation = cluster('trio', 'PMX1');
    const story = type(simulation, 'PMX3', 'poweroff', 60);
    expect(kinds(story)).toEqual(expect.arrayContaining(['left', 'quorum-kept', 'shut-down']));
    expect(kinds(story)).not.toContain('link-down');
  });
});

describe('the story of two nodes without a third vote', () => {
  it('ends without a recovery, and the survivor resets itself when it had an active HA resource', () => {
    const simulation = cluster('pair', 'PMX1');
    const story = injectAndWait(simulation, 200, off('PMX2'));
    expect(find(story, 'quorum-lost', 'PMX1').what).toMatchObject({ votes: 1, quorum: 2 });
    expect(chain(find(story, 'guest-lost')).slice(0, 3)).toEqual([
      'guest-lost',
      'watchdog-reset',
      'watchdog-expired',
    ]);
    expect(kinds(story)).not.toContain('recovered');
    expect(outagesOf(simulation.world, story)[0]?.obstacle).toEqual({
      kind: 'no-quorum',
      node: 'PMX1',
      votes: 1,
      quorum: 2,
    });
    const rescued = type(simulation, 'PMX1', 'pvecm expected 1', 70);
    expect(rescued.faults).toEqual(story.faults);
    expect(chain(find(rescued, 'guest-answers')).slice(-2)).toEqual(['quorum-gained', 'typed']);
  });

  it('has no reset of an idle survivor', () => {
    const story = injectAndWait(cluster('pair', 'PMX2'), 200, off('PMX2'));
    expect(kinds(story)).toEqual(['guest-lost', 'token-lost', 'left-out', 'quorum-lost']);
  });
});

describe('the story of two nodes and a QDevice', () => {
  it('says that the survivor had to wait for the third vote', () => {
    const story = injectAndWait(cluster('pair-qdevice', 'PMX2'), 30, off('PMX2'));
    const kept = find(story, 'quorum-kept');
    expect(kept.what).toMatchObject({ votes: 2, quorum: 2 });
    expect(kept.waitedFor).toEqual({ what: 'device-vote', ms: kept.atMs - (kept.because?.atMs ?? 0) });
    expect(chain(kept)).toEqual(['quorum-kept', 'left-out', 'token-lost', 'power-cut']);
  });
});

describe('the story of a cluster that loses its QDevice, and then a node', () => {
  it('has no outage at first, and lists the lost QDevice as a precursor of the second fault', () => {
    const simulation = cluster('pair-qdevice', 'PMX2');
    const first = injectAndWait(simulation, 30, off('zeuge'));
    expect(new Set(kinds(first))).toEqual(new Set(['device-vote-lost']));
    expect(first.steps[0]?.what).toMatchObject({ votes: 2, quorum: 2 });
    expect(outagesOf(simulation.world, first)).toEqual([]);
    const second = injectAndWait(simulation, 30, off('PMX2'));
    expect(second.before.map(({ about }) => about)).toEqual([['zeuge']]);
    expect(kinds(second)).toContain('quorum-lost');
  });
});

describe('the story of a fault that changes nothing', () => {
  it('says that the other link carries on', () => {
    const simulation = cluster('trio', 'PMX3');
    const story = injectAndWait(simulation, 60, unplug('PMX3', 'eno2'));
    expect(story.steps.map(({ what }) => what)).toEqual([{ kind: 'link-down', linkNumber: 0, bestLink: 1 }]);
    expect(outagesOf(simulation.world, story)).toEqual([]);
  });
});

describe('the story of a guest stopped by hand', () => {
  it('begins with the typed command, and omits unrelated faults', () => {
    const simulation = cluster('trio', 'PMX3');
    injectAndWait(simulation, 10, unplug('PMX3', 'eno2'));
    const story = type(simulation, 'PMX3', 'qm stop 100', 60);
    expect(chain(find(story, 'guest-stopped'))).toEqual(['guest-stopped', 'typed']);
    expect(story.before).toEqual([]);
    expect(outagesOf(simulation.world, story)[0]?.obstacle).toEqual({ kind: 'stopped-on-request' });
  });
});

describe('the story of disks that fail in a pool', () => {
  it('reports the lost redundancy, then the suspended pool, then its recovery', () => {
    const simulation = startSimulation('pair', 1);
    const pull = (disk: string): Fault => ({ kind: 'pull-disk', host: 'PMX1', disk });
    simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text: 'zpool create tank mirror sda sdb' });
    simulation.apply({ kind: 'advance', ms: 10_000 });
    const first = injectAndWait(simulation, 10, pull('sda'));
    expect(first.steps.map(({ what }) => what)).toEqual([
      { kind: 'device-state', pool: 'tank', state: 'removed' },
    ]);
    const second = injectAndWait(simulation, 10, pull('sdb'));
    expect(kinds(second)).toEqual(['pool-suspended']);
    expect(second.before.map(({ about }) => about)).toEqual([['sda']]);
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'plug-disk', host: 'PMX1', disk: 'sdb' } });
    simulation.apply({ kind: 'advance', ms: 5000 });
    expect(kinds(type(simulation, 'PMX1', 'zpool clear tank', 5))).toEqual([
      'pool-suspended',
      'disk-in',
      'typed',
      'pool-resumed',
    ]);
  });
});

describe('all stories', () => {
  it('are absent before the first fault', () => {
    expect(storiesOf(cluster('trio', 'PMX3').world)).toEqual([]);
  });

  it("can be filtered to the steps that led to one guest's outage", () => {
    const story = injectAndWait(cluster('trio', 'PMX3'), 200, off('PMX3'));
    const own = storyOfGuest(story, '100');
    expect(own?.steps.every((step) => chain(step).at(-1) === 'power-cut')).toBe(true);
    expect(storyOfGuest(story, '101')).toBeUndefined();
  });
});

describe('the obstacle of a guest whose node is off', () => {
  it('is an expired lock between the two attempts to take it', () => {
    const simulation = cluster('trio', 'PMX2');
    injectAndWait(simulation, 100, off('PMX2'));
    const obstacles = Array.from(
      { length: 30 },
      () => outagesOf(simulation.world, wait(simulation, 1))[0]?.obstacle,
    );
    expect(obstacles[0]).not.toHaveProperty('hasExpired');
    expect(obstacles).toContainEqual(expect.objectContaining({ hasExpired: true }));
  });

  it('is the status file when that is damaged', () => {
    const simulation = cluster('trio', 'PMX2');
    const story = injectAndWait(simulation, 30, off('PMX2'));
    type(simulation, 'PMX1', 'echo garbage > /etc/pve/ha/manager_status', 30);
    expect(outagesOf(simulation.world, story)[0]?.obstacle).toEqual({ kind: 'status-unreadable' });
  });
});
