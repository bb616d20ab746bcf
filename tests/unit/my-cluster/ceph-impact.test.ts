import { describe, expect, it } from 'vitest';
import { buildStart } from '#course/start/build.ts';
import { startSchema } from '#course/start/schema.ts';
import { createShellEngine } from '#course/three-architectures/start.ts';
import { anonymise } from '#my-cluster/anonymise.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { type CephLoss, cephImpact } from '#my-cluster/report/ceph.ts';
import { failuresOf } from '#my-cluster/report/failures.ts';
import { failedOsd } from '#my-cluster/simulated-copy/ceph-layout.ts';
import { faultsOf } from '#my-cluster/simulated-copy/faults.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { isStalled } from '#simulator/ceph/clients.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { openShell } from '../support/shell.ts';
import { type CephDesign, cephOutputs, cephPaste, choose, take, withPrompt } from './ceph-outputs.ts';
import { clusterOf, importOrThrow } from './support.ts';

function stateOf(cluster: Cluster, loss: Partial<CephLoss>): string {
  const [impact] = cephImpact(cluster, { nodes: [], osds: [], ...loss });
  return impact?.state === 'paused' ? `paused ${impact.pauseS} s` : (impact?.state ?? 'works');
}

const UP = ['up'];
const PAUSED = 'paused 26 s';
const DEGRADED = 'active+undersized+degraded';
const ONE_DOWN = { osds: [UP, UP, ['down']], messages: ['1 osds down'], groups: DEGRADED };
const TWO_EACH = [
  ['up', 'up'],
  ['up', 'up'],
  ['up', 'up'],
];
const HDD_RULE = [take('default~hdd'), choose('host')];

describe('the impact of a failure on Ceph', () => {
  it.each<[string, CephDesign, Partial<CephLoss>, string]>([
    ['no failure', {}, {}, 'works'],
    ['one copy on a failed node', { size: 1, minSize: 1 }, { nodes: ['b'] }, 'lost'],
    ['one copy on a failed OSD', { size: 1, minSize: 1 }, { osds: [1] }, 'lost'],
    [
      'one copy on a node that is cut off',
      { size: 1, minSize: 1 },
      { nodes: ['b'], areNodesIntact: true },
      'stalled',
    ],
    [
      'copies that may share a host',
      { osds: TWO_EACH, steps: [take(), choose('osd')] },
      { nodes: ['b'] },
      'stalled',
    ],
    [
      'a node without the class',
      { osds: [['hdd'], ['hdd'], ['hdd'], UP], steps: HDD_RULE },
      { nodes: ['d'] },
      'works',
    ],
    ['a class on two nodes', { osds: [['hdd'], ['hdd'], UP], steps: HDD_RULE }, { nodes: ['b'] }, 'stalled'],
    ['racks', { steps: [take(), choose('rack')] }, { nodes: ['b'] }, PAUSED],
    ['racks and a down OSD', { ...ONE_DOWN, steps: [take(), choose('rack')] }, { nodes: ['b'] }, 'unknown'],
    [
      'unfinished recovery',
      { osds: [UP, UP, UP, ['down out']], groups: DEGRADED },
      { nodes: ['b'] },
      'unknown',
    ],
    ['missing copies without a cause', { groups: 'active+recovering+degraded' }, { nodes: ['b'] }, 'unknown'],
    ['inactive groups', { groups: 'peering' }, { nodes: ['b'] }, 'unknown'],
    ['the flag pause', { messages: ['pauserd,pausewr flag(s) set'] }, {}, 'stalled'],
    ['the flag nodown', { messages: ['nodown flag(s) set'] }, { nodes: ['b'] }, 'stalled'],
    ['a full OSD', { messages: ['1 full osd(s)'] }, {}, 'stalled'],
    [
      'a tiebreaker monitor',
      { osds: [UP, UP, UP, UP], monitors: ['a', 'b', 'extra'] },
      { nodes: ['b'] },
      PAUSED,
    ],
  ])('%s', (_, design, loss, state) => {
    expect(stateOf(clusterOf(cephPaste(design)), loss)).toBe(state);
  });

  it('assumes the defaults only while nothing is broken', () => {
    const [healthy, broken] = [cephOutputs(), cephOutputs(ONE_DOWN)];
    const detail = withPrompt(
      'ceph health detail',
      'HEALTH_WARN 1 osds down\nosd.2 (root=default,host=c) is down',
    );
    const without = (node: string, ...parts: string[]) =>
      stateOf(clusterOf(healthy.cluster + parts.join('')), { nodes: [node] });
    expect(without('b')).toBe(PAUSED);
    expect(without('b', healthy.status)).toBe(PAUSED);
    expect(without('b', broken.status)).toBe('unknown');
    expect(without('b', withPrompt('ceph health', 'HEALTH_WARN 1 osds down'))).toBe('unknown');
    expect(without('b', broken.status, detail)).toBe('stalled');
    expect(without('c', broken.status, detail)).toBe('unknown');
  });

  it('counts the erasure-coded pool behind a storage, also without its name', () => {
    const data = "pool 3 'vms-data' erasure profile p size 3 min_size 3 crush_rule 1 pg_num 32\n";
    const cluster = clusterOf(cephPaste().replace(/(pool |')vms/g, '$1vms-metadata') + data);
    expect(stateOf(cluster, { osds: [1] })).toBe('stalled');
    expect(stateOf({ ...cluster, inventory: anonymise(cluster.inventory) }, { osds: [1] })).toBe('stalled');
    expect(stateOf(clusterOf(cephPaste() + data.replace('vms-data', 'bulk')), { osds: [1] })).toBe('unknown');
  });
});

function build(cluster: Cluster): ShellWorld {
  const start = simulatedCopyStart(cluster);
  startSchema().parse(start);
  const task = buildStart(start, { define: shellDefinition });
  for (let step = task.next(); ; step = task.next()) if (step.done) return step.value.world;
}

/** The I/O state that a client on another node sees during the first three minutes. */
function simulatedState(base: ShellWorld, cluster: Cluster, id: string): string {
  const failure = failuresOf(cluster).find((each) => each.id === id);
  const engine = createShellEngine(cloneWorld(base, ['events', 'output']));
  const { world } = engine;
  for (const fault of failure ? faultsOf(cluster, failure) : [])
    engine.apply({ kind: 'hardware.fault', fault });
  const client = failure?.node === 'a' ? 'b' : 'a';
  const sinceMs = world.kernel.nowMs;
  for (let seconds = 0; seconds <= 180; seconds += 2) {
    engine.runUntil(sinceMs + 1000 * seconds + 500);
    if (Object.values(world.ceph).every((ceph) => !isStalled(world, ceph, client, 'vms')))
      return seconds === 0 ? 'works' : `paused ${seconds} s`;
  }
  return 'stalled';
}

describe('the simulated copy', () => {
  it.each<[string, CephDesign, Record<string, string>]>([
    ['a healthy cluster', {}, { 'node:b': PAUSED, 'osd:b': 'works' }],
    ['a down OSD', ONE_DOWN, { 'node:b': 'stalled', 'osd:b': 'stalled', 'node:c': 'works' }],
    ['a down OSD beside another', { ...ONE_DOWN, osds: [UP, UP, ['up', 'down']] }, { 'node:b': 'stalled' }],
    ['an OSD that is out, with room', { osds: [UP, UP, UP, ['down out']] }, { 'node:b': PAUSED }],
    [
      'an OSD that is out, without room',
      { ...ONE_DOWN, osds: [UP, UP, ['down out']] },
      { 'node:b': 'stalled' },
    ],
    ['a running OSD that is out', { osds: [UP, UP, ['up out']] }, { 'node:b': PAUSED }],
    ['size 2 and min_size 2', { size: 2 }, { 'node:b': 'stalled', 'osd:b': 'stalled' }],
    ['one monitor', { monitors: ['a'] }, { 'node:a': 'stalled', 'node:b': PAUSED }],
    ['a down monitor', { monitors: ['a', 'b', '-c'] }, { 'node:b': 'stalled', 'node:c': PAUSED }],
  ])('agrees with the prediction for %s', (_, design, states) => {
    const cluster = clusterOf(cephPaste(design));
    const base = build(cluster);
    for (const failure of failuresOf(cluster).filter(({ id }) => id in states)) {
      const { id, kind, node = '' } = failure;
      const loss =
        kind === 'node' ? { nodes: [node] } : { osds: [failedOsd(cluster.inventory, failure) ?? -1] };
      expect([stateOf(cluster, loss), simulatedState(base, cluster, id)], id).toEqual([
        states[id],
        states[id],
      ]);
    }
    expect.assertions(Object.keys(states).length);
  });

  it('reproduces the Ceph and network configuration that it was built from', () => {
    const design = {
      ...ONE_DOWN,
      osds: [['hdd'], UP, ['up', 'down']],
      messages: ['noout flag(s) set'],
      size: 2,
    };
    const cluster = clusterOf(cephPaste(design).replace(/ 3( .*osd\.)3/, ' 7$17'));
    const shell = openShell(build(cluster));
    const commands = ['ceph -s', 'ceph osd df tree', 'pveceph pool ls | cat', 'cat /etc/network/interfaces'];
    const printed = commands.map((command) => withPrompt(command, shell.type('a', command, 5000).stdout));
    const { ceph, read, nodes } = importOrThrow(cephOutputs().cluster + printed.join('')).inventory;
    const { osds, monitors, pools, flags } = cluster.inventory.ceph ?? {};
    // The copy's disks are larger, so that they hold any guest.
    expect(ceph).toMatchObject({
      osds: osds?.map(({ sizeGib: _, ...osd }) => osd),
      monitors,
      pools,
      flags,
      isDegraded: true,
    });
    expect(osds?.at(-1)).toMatchObject({ id: 7, isDown: true });
    expect(read).toContain('ceph');
    expect(nodes[0]?.read).toContain('network');
    expect(nodes[0]?.uplinks).toMatchObject([
      { name: 'eno1', links: [0], bridges: ['vmbr0'], storages: ['vms'] },
    ]);
  });
});
