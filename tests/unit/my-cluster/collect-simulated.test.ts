/** Runs the collecting command of "My cluster" in the simulated shell. */
import { describe, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { buildWorld } from '#course/three-architectures/start.ts';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import type { Inventory } from '#my-cluster/inventory.ts';
import { CLUSTER_TOPICS, NODE_TOPICS } from '#my-cluster/topics.ts';
import type { ShellWorld } from '#shell/types.ts';
import { openShell } from '../support/shell.ts';
import { importOrThrow } from './support.ts';

/** Everything that the terminal shows, including the prompt and the command itself. */
function collect(base: ShellWorld, lines: readonly string[] = [COLLECT_COMMAND]): string {
  const shell = openShell(base);
  shell.type('PMX1', lines, 30_000);
  return shell.screen('PMX1', base.output.length);
}

it.each([
  ['ZFS', () => simulationOf(DUAL_NODE).world, CLUSTER_TOPICS.filter((topic) => topic !== 'ceph')],
  ['Ceph', () => buildWorld('ceph', 1), CLUSTER_TOPICS],
])('collects every topic of a cluster with %s from one node', (_, worldOf, topics) => {
  const text = collect(worldOf());
  const { inventory, paste } = importOrThrow(text);
  expect([inventory.flaws, paste.notes]).toEqual([undefined, []]);
  expect(inventory.read).toEqual(topics);
  expect(inventory.nodes.map(({ read }) => read)).toEqual(inventory.nodes.map(() => NODE_TOPICS));
  expect(inventory.guests.map(({ isConfigRead }) => isConfigRead)).toEqual(inventory.guests.map(() => true));
});

describe('API responses', () => {
  const PATHS = [
    ...[
      'resources',
      'status',
      'config/nodes',
      'ha/status/current',
      'ha/resources',
      'ha/rules',
      'replication',
    ].map((path) => `/cluster/${path}`),
    '/storage',
    '/nodes/PMX1/qemu/100/config',
    '/nodes/PMX1/lxc/101/config',
    ...['PMX1', 'PMX2'].flatMap((node) =>
      ['qemu', 'lxc', 'replication', 'status', 'network'].map((path) => `/nodes/${node}/${path}`),
    ),
  ];

  it.each(['json', 'json-pretty', 'yaml'])('give the same inventory as the commands: %s', (format) => {
    const { world } = simulationOf(DUAL_NODE);
    const expected = importOrThrow(collect(world)).inventory;
    const lines = PATHS.map((path) => `pvesh get ${path} --output-format ${format}`);
    const { inventory, paste } = importOrThrow(collect(world, [...lines, 'cat /etc/pve/corosync.conf']));
    expect([inventory.flaws, paste.notes, paste.ignored]).toEqual([undefined, [], []]);
    expect(inventory.read).toEqual([
      'corosync',
      'haResources',
      'haStatus',
      'haRules',
      'storages',
      'replication',
    ]);
    expect(inventory.storages).toEqual(expected.storages.map(({ activeOn: _, ...storage }) => storage));
    const nodesOf = ({ nodes }: Inventory) =>
      nodes.map(({ read: _, usedMemoryMib: __, memoryMib, ...node }) => ({
        ...node,
        gib: Math.round((memoryMib ?? 0) / 1024),
        // The API does not show the state of the links and services.
        connectedLinks: undefined,
        stoppedUnits: undefined,
      }));
    expect(nodesOf(inventory)).toEqual(nodesOf(expected));
    const guestsOf = ({ guests }: Inventory) =>
      guests.map(({ backups: _, replicas, ...guest }) => ({
        ...guest,
        replicas: replicas.map(({ ageS: _, ...replica }) => replica),
      }));
    expect(guestsOf(inventory)).toEqual(guestsOf(expected));
    for (const { read } of inventory.nodes)
      expect(read).toEqual(['guests', 'replicationStatus', 'network', 'memory']);
  });
});
