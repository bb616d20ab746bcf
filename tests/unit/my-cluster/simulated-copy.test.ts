import { describe, expect, it } from 'vitest';
import { simulationOf } from '#course/start/simulation.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import type { Guest, Inventory } from '#my-cluster/inventory.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { differencesOf } from '#my-cluster/simulated-copy/differences.ts';
import { simulatedGuests } from '#my-cluster/simulated-copy/guests.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';
import { CLUSTER_TOPICS, NODE_TOPICS } from '#my-cluster/topics.ts';
import { openShell } from '../support/shell.ts';
import { copyAfter, disagreements, servingNodeOf } from './simulated-copy-support.ts';
import { rowsOf } from './support.ts';

const NAMES = ['a', 'b', 'c'];
const NODES: Inventory['nodes'] = NAMES.map((name, at) => ({
  name,
  id: at + 1,
  votes: 1,
  addresses: [`10.0.0.${at + 1}`],
  read: [...NODE_TOPICS],
}));
const NAS = { id: 'nas', kind: 'external', type: 'nfs', server: '10.0.0.9' } as const;

function guest(id: number, node: string, more: Partial<Guest> = {}): Guest {
  const size = { memoryMib: 1024, diskGib: 8 };
  const ha = { isHa: true, haState: 'started' } as const;
  return {
    id,
    type: 'vm',
    name: `g${id}`,
    node,
    ...size,
    storages: ['nas'],
    replicas: [],
    isConfigRead: true,
    ...ha,
    ...more,
  };
}

function clusterWith(more: Partial<Inventory>): Cluster {
  const inventory: Inventory = {
    name: 'own',
    nodes: NODES,
    links: 1,
    hasQdevice: false,
    master: 'c',
    read: [...CLUSTER_TOPICS],
    pools: [],
    storages: [NAS],
    guests: [guest(100, 'a'), guest(101, 'b')],
    ...more,
  };
  return { inventory, assumptions: defaultAssumptions(inventory) };
}

function rowOf(cluster: Cluster, id: string): Row {
  const row = rowsOf(cluster).find(({ failure }) => failure.id === id);
  if (!row) throw new Error(`no row ${id}`);
  return row;
}

const withNode = (name: string, more: Partial<Inventory['nodes'][number]>) =>
  NODES.map((node) => (node.name === name ? { ...node, ...more } : node));

function replicated(state: Guest['replicas'][number]['state']): Partial<Inventory> {
  const vdevs = [
    { class: 'data' as const, type: 'mirror' as const, disks: [{ name: 'sda' }, { name: 'sdb' }] },
  ];
  return {
    pools: NAMES.map((node) => ({ name: 'tank', node, vdevs })),
    storages: [{ id: 'zfs', kind: 'zfs', type: 'zfspool', pool: 'tank' }],
    guests: [guest(100, 'a', { storages: ['zfs'], replicas: [{ node: 'b', schedule: '*/5', state }] })],
  };
}

const onlyOn = (...names: string[]) => ({
  nodes: names.map((name) => ({ name, priority: 0 })),
  isStrict: true,
});

describe('the simulated copy of a pasted cluster', () => {
  it.each<[string, Partial<Inventory>, string | undefined]>([
    ['external storage', {}, 'c'],
    ['disarmed HA', { haFault: 'disarmed' }, undefined],
    ['no HA master', { haFault: 'noMaster', master: undefined }, undefined],
    ['an ignored resource', { guests: [guest(100, 'a', { isHa: false, haState: 'ignored' })] }, undefined],
    [
      'a stopped LRM',
      { nodes: withNode('a', { lrm: 'stopped' }), guests: [guest(100, 'a', { haState: 'freeze' })] },
      undefined,
    ],
    ['maintenance mode', { nodes: withNode('c', { lrm: 'maintenance' }) }, 'b'],
    ['a strict rule', { guests: [guest(100, 'a', { rule: onlyOn('a', 'c') })] }, 'c'],
    ['a preferred node', { guests: [guest(100, 'a', { rule: { ...onlyOn('c'), isStrict: false } })] }, 'c'],
    [
      'resource affinity',
      {
        guests: NAMES.map((node, at) => guest(100 + at, node)),
        affinities: [{ id: 'apart', isApart: true, guests: [100, 101, 102] }],
      },
      undefined,
    ],
    ['a restricted storage', { storages: [{ ...NAS, nodes: ['a'] }], guests: [guest(100, 'a')] }, undefined],
    ['a disabled job', replicated('disabled'), 'b'],
    ['a job that never ran', replicated('neverRun'), undefined],
  ])('agrees with the report on a node failure with %s', (_, inventory, target) => {
    const cluster = clusterWith(inventory);
    const row = rowOf(cluster, 'node:a');
    expect(servingNodeOf(simulationOf(simulatedCopyStart(cluster)).world, 100)).toBe('a');
    expect(servingNodeOf(copyAfter(cluster, row.failure), 100)).toBe(target);
    expect(disagreements(cluster, row)).toEqual([]);
  });

  it('hangs guests when their storage server or their storage cable fails', () => {
    const uplinks = [
      { name: 'eno1', ports: ['eno1'], links: [0], bridges: ['vmbr0'], storages: [] },
      { name: 'eno2', ports: ['eno2'], links: [], bridges: [], storages: ['nas'] },
    ];
    const cluster = clusterWith({ nodes: NODES.map((node) => ({ ...node, uplinks })) });
    const hanging = (id: string) =>
      Object.values(copyAfter(cluster, rowOf(cluster, id).failure).guests.running)
        .flatMap((guests) => Object.values(guests))
        .flatMap(({ vmid, isHanging }) => (isHanging ? vmid : []));
    expect(hanging('storage:nas')).toEqual(['100', '101']);
    expect(hanging('cable:b:eno2')).toEqual(['101']);
  });

  it('shows the states of the resources and the RAM of the nodes', () => {
    const states = ['error', 'stopped', 'disabled', 'error'] as const;
    const guests = states.map((haState, at) =>
      guest(100 + at, 'a', { haState, isStopped: true, type: at === 0 ? 'ct' : 'vm' }),
    );
    const simulation = simulationOf(
      simulatedCopyStart(clusterWith({ nodes: withNode('a', { memoryMib: 8192 }), guests })),
    );
    openShell(simulation).play(
      'a# ha-manager status\n=> ct:100 (a, error)\n=> vm:101 (a, stopped)\n=> vm:102 (a, disabled)\n=> vm:103 (a, error)',
    );
    expect(simulation.world.hardware.hosts.a?.memoryBytes).toBe(2 ** 33);
  });

  it('keeps one guest of each kind when there are too many', () => {
    const guests = [...Array.from({ length: 70 }, (_, at) => guest(100 + at, 'a')), guest(999, 'b')];
    const simulated = simulatedGuests(clusterWith({ guests }).inventory);
    expect(simulated).toHaveLength(60);
    expect(simulated.at(-1)?.id).toBe(999);
  });
});

describe('the differences between a row and the copy', () => {
  const bonded = [
    { name: 'bond0', ports: ['eno1', 'eno2'], links: [0], bridges: ['vmbr0'], storages: ['nas'] },
  ];
  const local = { id: 'disks', kind: 'local', type: 'lvmthin' } as const;

  it.each<[string[], string, Partial<Inventory>]>([
    [[], 'node:a', {}],
    [
      ['tie'],
      'node:a',
      { guests: [guest(100, 'a', { ties: [{ kind: 'pci', key: 'hostpci0', value: '01:00' }] })] },
    ],
    [
      ['tie'],
      'node:a',
      { guests: [guest(100, 'a', { ties: [{ kind: 'iso', key: 'ide2', value: 'x.iso' }] })] },
    ],
    [['unknown'], 'node:a', { guests: [guest(100, 'a', { storages: [], isConfigRead: false })] }],
    [['replica'], 'node:a', replicated('overdue')],
    [['omitted'], 'node:a', { guests: Array.from({ length: 61 }, (_, at) => guest(100 + at, 'a')) }],
    [['bond'], 'cable:a:bond0', { nodes: NODES.map((node) => ({ ...node, uplinks: bonded })) }],
    [['noFault'], 'local:a', { storages: [local], guests: [guest(100, 'a', { storages: ['disks'] })] }],
    [
      ['storage'],
      'storage:nas',
      { storages: [NAS, local], guests: [guest(100, 'a', { storages: ['disks', 'nas'] })] },
    ],
    [['external'], 'storage:nas', { storages: [{ ...NAS, type: 'cifs' }] }],
  ])('are %j for %s', (codes, id, inventory) => {
    const cluster = clusterWith(inventory);
    expect(differencesOf(cluster, rowOf(cluster, id)).map(({ code }) => code)).toEqual(codes);
  });
});
