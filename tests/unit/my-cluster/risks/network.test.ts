import { expect, it } from 'vitest';
import type { Guest, Node, Uplink } from '#my-cluster/inventory.ts';
import { networkFindings } from '#my-cluster/risks/network.ts';
import { clusterWith, type Facts, guestOf, linesOf, nodesOf, uplinkOf, withGuest } from './support.ts';

const findingsOf = (facts: Facts) => linesOf(networkFindings(clusterWith(facts)));
const bond = (more: Partial<Uplink>) =>
  uplinkOf('bond0', { ports: ['eno1', 'eno2'], links: [0, 1], ...more });

it.each<[string, Uplink[], string[]]>([
  ['two ports', [uplinkOf('eno1', { links: [0] }), uplinkOf('eno2', { links: [1] })], []],
  [
    'the port of the disks',
    [uplinkOf('eno1', { links: [0, 1], storages: ['nas'] })],
    ['warning corosyncOnStorage a eno1'],
  ],
  ['one bond', [bond({}), uplinkOf('eno3')], ['note sharedBond a bond0']],
  ['a bond, and a second link that is not shown', [bond({ links: [0], isBalancing: true })], []],
  [
    'a balancing bond',
    [bond({ isBalancing: true })],
    ['warning corosyncBondMode a bond0', 'note sharedBond a bond0'],
  ],
  [
    'the bond of the disks',
    [bond({ storages: ['iso', 'nas'] })],
    ['warning corosyncOnStorage a bond0', 'note sharedBond a bond0'],
  ],
  ['the bond of a storage without disks', [bond({ storages: ['iso'] })], ['note sharedBond a bond0']],
  [
    'a busy bond and a free port',
    [bond({ links: [0], storages: ['nas'] }), uplinkOf('eno3', { links: [1] })],
    [],
  ],
  [
    'a busy port and a balancing bond',
    [uplinkOf('eno3', { links: [1], storages: ['nas'] }), bond({ links: [0], isBalancing: true })],
    ['warning corosyncOnStorage a eno3', 'warning corosyncBondMode a bond0'],
  ],
])('rates Corosync over %s', (_, uplinks, expected) => {
  const guests = [...withGuest().guests, guestOf(101, { isHa: false })];
  expect(findingsOf({ guests, nodes: nodesOf({ uplinks }) })).toEqual(expected);
});

it('only notes a hazard for Corosync without HA, because nothing fences', () => {
  const nodes = nodesOf({ uplinks: [bond({ isBalancing: true })] });
  expect(findingsOf({ ...withGuest({ isHa: false }), nodes })).toEqual([
    'note corosyncBondMode a bond0',
    'note sharedBond a bond0',
  ]);
});

it('names dead links, dead ports and a mesh', () => {
  const mesh = { uplinks: [uplinkOf('eno1'), uplinkOf('eno2', { isMesh: true })] };
  expect(findingsOf({ nodes: nodesOf({ deadLinks: [1], deadPorts: ['eno4'] }, mesh) })).toEqual([
    'warning linkDown a Link 1',
    'warning linkDown a eno4',
    'note storageMesh b',
  ]);
});

const CONNECTED = { bridges: ['vmbr0'], uplinks: [uplinkOf('eno1', { bridges: ['vmbr0'] })] };
const PORTLESS = { bridges: ['vmbr0'], uplinks: [] };

it.each<[string, Partial<Node>, Partial<Guest>, string[]]>([
  ['a connected bridge', CONNECTED, {}, []],
  [
    'an unplugged bridge',
    { ...CONNECTED, deadPorts: ['eno1'] },
    {},
    ['warning linkDown b eno1', 'critical linkDown 100 b eno1'],
  ],
  ['a bridge without a port', PORTLESS, {}, ['warning unconnectedBridge 100 b vmbr0']],
  ['such a bridge while it is stopped', PORTLESS, { isStopped: true }, []],
  ['such a bridge on a guessed node', PORTLESS, { isNodeAssumed: true }, []],
  ['an unknown node', PORTLESS, { node: 'z' }, []],
])('rates a guest on %s', (_, home, guest, expected) => {
  const facts = {
    ...withGuest({ node: 'b', bridges: ['vmbr0'], ...guest }),
    nodes: nodesOf(CONNECTED, home),
  };
  expect(findingsOf(facts)).toEqual(expected);
});
