/** The replicas in the picture are those on the disks, whichever nodes can still read `/etc/pve`. */
import { describe, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import { describeCluster } from '#widgets/workbench/picture/model/description.ts';
import { clusterView, faultActions } from '#widgets/workbench/picture/model/index.ts';

const TRIO: Start = { ...DUAL_NODE, cluster: 'trio' };

function cluster(start: Start) {
  const simulation = simulationOf(start);
  const view = () => clusterView(simulation.world, 'en');
  const wait = (seconds: number) => simulation.apply({ kind: 'advance', ms: seconds * 1000 });
  const guests = () =>
    view().nodes.flatMap(({ label: node, guests }) => guests.map((guest) => ({ ...guest, node })));
  wait(30);
  return {
    view,
    wait,
    owned: () => guests().filter(({ isReplica }) => !isReplica),
    replicas: () => guests().filter(({ isReplica }) => isReplica),
    atRiskMs: () => view().summary?.counters.find(({ id }) => id === 'unreplicated')?.ms,
    description: () => describeCluster(simulation.world, 'en').sentences.map(({ text }) => text),
    cut(...hosts: string[]) {
      for (const host of hosts) {
        const action = faultActions(simulation.world, `host  ${host}`, 'en').find(
          ({ label }) => label === 'Cut power',
        );
        if (!action) throw new Error(`${host} has no power to cut.`);
        for (const input of action.inputs) simulation.apply(input);
      }
    },
    run(host: string, text: string) {
      simulation.apply({ kind: 'shell.open', session: host, host });
      simulation.apply({ kind: 'shell.line', session: host, text });
      wait(5);
    },
  };
}

const places = (items: readonly { node: string; vmid: string }[]) =>
  items.map(({ node, vmid }) => `${node} ${vmid}`);

describe('without quorum', () => {
  it.each([
    ['the QDevice fails too', DUAL_NODE, ['zeuge']],
    ['all nodes are off', DUAL_NODE, ['zeuge', 'PMX2']],
    ['two of three nodes are off', TRIO, ['PMX3']],
    ['all three nodes are off', TRIO, ['PMX2', 'PMX3']],
  ])('keeps replicas, HA badges and the data at risk when %s', (_, start, hosts) => {
    const { view, wait, cut, owned, replicas, atRiskMs, description } = cluster(start);
    const before = places(replicas());
    expect(before).toEqual(expect.arrayContaining(['PMX2 100', 'PMX2 101']));
    cut('PMX1');
    wait(20);
    const riskMs = atRiskMs();
    expect(riskMs).toBeGreaterThan(0);
    cut(...hosts);
    for (const seconds of [20, 60, 300]) {
      wait(seconds);
      expect(places(replicas())).toEqual(before);
      for (const { status } of replicas()) expect(status).toMatch(/^replica, \d+/);
      expect(owned().map(({ ha }) => ha)).toEqual(['HA', 'HA']);
      expect(atRiskMs()).toBe(riskMs);
      expect(view().replication?.label).toBe(start === TRIO ? undefined : 'Replication stalled');
      expect(description().join(' ')).toMatch(/VM 100 is not being replicated.*The replica is \d/);
    }
  });

  it.each([[['PMX1']], [['PMX1', 'PMX2']]])('keeps them when pve-cluster is stopped on %s', (hosts) => {
    const { view, run, owned, replicas, atRiskMs, description } = cluster(DUAL_NODE);
    for (const host of hosts) run(host, 'systemctl stop pve-cluster');
    expect(places(replicas())).toEqual(['PMX2 100', 'PMX2 101']);
    expect(owned().map(({ ha }) => ha)).toEqual(['HA', 'HA']);
    expect(view().replication?.label).toBe('Replication blocked');
    expect(atRiskMs()).toBeGreaterThan(0);
    expect(description().join(' ')).toMatch(/VM 100 is not being replicated.*The replica is \d/);
  });

  it('keeps the guests on the node that took them over, and their old disks on the other', () => {
    const { wait, cut, owned, replicas } = cluster(DUAL_NODE);
    cut('PMX1');
    wait(400);
    cut('zeuge', 'PMX2');
    wait(30);
    expect(places(owned())).toEqual(['PMX2 100', 'PMX2 101']);
    expect(replicas().map(({ node, status }) => `${node} ${status}`)).toEqual([
      'PMX1 left behind',
      'PMX1 left behind',
    ]);
  });
});

it('shows no replica where `zfs list` has none, with or without quorum', () => {
  const { wait, run, cut, replicas } = cluster(DUAL_NODE);
  const statuses = () => replicas().map(({ status }) => status);
  run('PMX2', 'zfs destroy -r tank/vm-100-disk-0');
  expect(statuses()).toEqual(['no replica', expect.stringMatching(/^replica, \d+/)]);
  cut('PMX1', 'zeuge');
  wait(30);
  expect(statuses()).toEqual(['no replica', expect.stringMatching(/^replica, \d+/)]);
});
