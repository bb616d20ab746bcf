/** The invariant checker of the fault storms (random fault sequences) must not excuse real violations. */
import { describe, expect, it } from 'vitest';
import { shellSubsystems } from '#shell/simulation.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { clusterOf, startWorld } from '#tools/storm/cluster.ts';
import { expectedVotesOverride } from '#tools/storm/excuses.ts';
import { Judge } from '#tools/storm/judge.ts';
import { typeLine } from '#tools/storm/typing.ts';

const [THREE_NODES, WITH_CEPH] = [1, 5];

function judged(seed: number) {
  const world = startWorld(seed);
  const judge = new Judge(world, clusterOf(seed).nodes);
  const engine = createEngine(world, [...shellSubsystems.map((make) => make()), judge.subsystem]);
  const wait = (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      engine.runUntil(world.kernel.nowMs + 1000);
      judge.sample();
    }
  };
  const fault = (fault: Fault) => engine.apply({ kind: 'hardware.fault', fault });
  const type = (host: string, line: string) => {
    typeLine(engine, host, line);
    wait(10);
  };
  return { world, judge, wait, fault, type };
}

function forcedQuorum(isIsolated: boolean) {
  const cluster = judged(THREE_NODES);
  const { judge, wait, fault, type } = cluster;
  if (isIsolated) fault({ kind: 'partition', groups: [['PMX1'], ['PMX2', 'PMX3']] });
  wait(20);
  judge.expectOverride('PMX1', expectedVotesOverride);
  type('PMX1', 'pvecm expected 1');
  const isExcused = (...nodes: string[]) => {
    expect(judge.verdict.violation).toBeUndefined();
    judge.report({ law: 'once', nodes, what: 'two masters' });
    return judge.verdict.violation === undefined;
  };
  return { ...cluster, isExcused };
}

describe('pvecm expected 1', () => {
  it('excuses nothing when it is refused', () => {
    expect(forcedQuorum(false).isExcused('PMX1', 'PMX2')).toBe(false);
  });

  it('excuses only what involves its node', () => {
    const { isExcused } = forcedQuorum(true);
    expect(isExcused('PMX1', 'PMX2')).toBe(true);
    expect(isExcused('PMX2', 'PMX3')).toBe(false);
  });

  it('excuses nothing once the nodes have agreed again', () => {
    const { isExcused, fault, wait } = forcedQuorum(true);
    fault({ kind: 'heal' });
    wait(140);
    expect(isExcused('PMX1', 'PMX2')).toBe(false);
  });
});

describe('a planted simulator bug', () => {
  it('is found when an LRM never opens its watchdog', () => {
    const { world, judge, wait } = judged(THREE_NODES);
    for (const host of Object.values(world.ha.hosts)) {
      if (host.lrm) host.lrm = { ...host.lrm, pid: 0 };
      delete host.watchdogs.lrm;
    }
    wait(310);
    expect(judge.verdict.violation?.what).toContain('opens no watchdog');
  });

  it('is found when Ceph loses track of the OSD with the newest writes', () => {
    const { world, judge, type } = judged(WITH_CEPH);
    type('PMX1', 'ceph osd pool set vm_nvme min_size 1');
    for (const id of [1, 2, 0]) type(`PMX${id + 1}`, `systemctl stop ceph-osd@${id}`);
    for (const cluster of Object.values(world.ceph)) cluster.groups = {};
    type('PMX2', 'systemctl start ceph-osd@1');
    expect(judge.verdict.violation?.what).toContain('only outdated OSDs');
  });
});
