import { expect, it } from 'vitest';
import type { Guest, Node, Storage } from '#my-cluster/inventory.ts';
import { failoverNodes, missingResourceFindings } from '#my-cluster/risks/targets.ts';
import { clusterWith, type Facts, guestOf, linesOf, nodesOf, poolOf, ruleOf, uplinkOf } from './support.ts';

it.each<[string, Guest['rule'], string[]]>([
  ['no rule', undefined, ['b', 'c']],
  ['a preference for its own node', ruleOf({ a: 1 }), ['b', 'c']],
  ['a strict rule for its own node', ruleOf({ a: 1 }, true), []],
  ['ranked nodes', ruleOf({ a: 9, b: 1, c: 2 }), ['c']],
  ['equal nodes', ruleOf({ a: 9, b: 1, c: 1 }, true), ['b', 'c']],
])('finds the failover targets of a guest with %s', (_, rule, expected) => {
  expect(failoverNodes(clusterWith(), guestOf(100, { rule })).map(({ name }) => name)).toEqual(expected);
});

const nas = (more: Partial<Storage>): Facts => ({
  storages: [{ id: 'nas', kind: 'external', type: 'nfs', ...more }],
});
const ON_NAS = { storages: ['nas'] };
const POOLS_READ: Partial<Node> = { read: ['pools'] };
const CONNECTED = { bridges: ['vmbr0'], uplinks: [uplinkOf('eno1', { bridges: ['vmbr0'] })] };
const BRIDGED = { bridges: ['vmbr0'] };

it.each<[string, Partial<Guest>, Partial<Node>, Facts, string?]>([
  ['nothing known against it', BRIDGED, {}, {}],
  ['the storage', ON_NAS, POOLS_READ, nas({ nodes: ['a', 'b'], inactiveOn: ['c'] })],
  ['a storage for other nodes', ON_NAS, {}, nas({ nodes: ['a'] }), 'missingStorage 100 b nas'],
  ['an inactive storage', ON_NAS, {}, nas({ inactiveOn: ['b'] }), 'missingStorage 100 b nas'],
  [
    'no storage for the ISO image',
    { fileStorages: ['nas'] },
    {},
    nas({ nodes: ['a'] }),
    'missingStorage 100 b nas',
  ],
  ['the pool', {}, POOLS_READ, { pools: [poolOf(), poolOf({ node: 'b' })] }],
  [
    'another pool only',
    {},
    POOLS_READ,
    { pools: [poolOf(), poolOf({ node: 'b', name: 'rpool' })] },
    'missingStorage 100 b zfs',
  ],
  [
    'a pool that is only assumed',
    {},
    POOLS_READ,
    { pools: [poolOf({ node: 'b', assumed: 'copy' })] },
    'missingStorage 100 b zfs',
  ],
  ['no such bridge', BRIDGED, { bridges: [] }, {}, 'missingBridge 100 b vmbr0'],
  ['no bridge of a network from the SDN', { bridges: ['vnet1'] }, { bridges: [] }, {}],
  ['a bridge without a port', BRIDGED, { ...BRIDGED, uplinks: [] }, {}, 'unconnectedBridge 100 b vmbr0'],
  ['an unplugged bridge', BRIDGED, { ...CONNECTED, deadPorts: ['eno1'] }, {}, 'linkDown 100 b eno1'],
  ['an unrelated dead port', BRIDGED, { ...CONNECTED, deadPorts: ['eno2'] }, {}],
  ['just enough RAM and CPUs', { cpus: 8 }, { memoryMib: 4096, cpus: 8 }, {}],
  ['too few CPUs', { cpus: 8 }, { cpus: 7 }, {}, 'cpu 100 b'],
  ['too little RAM', {}, { memoryMib: 4095 }, {}, 'memory 100 b'],
  ['less RAM than a container’s limit', { type: 'ct' }, { memoryMib: 4095 }, {}],
])('checks a target with %s', (_, guest, target, facts, expected) => {
  const nodes = nodesOf(CONNECTED, target);
  const findings = nodes
    .slice(1)
    .flatMap((node) => missingResourceFindings(clusterWith({ ...facts, nodes }), guestOf(100, guest), node));
  expect(linesOf(findings)).toEqual(expected ? [`warning ${expected}`] : []);
});
