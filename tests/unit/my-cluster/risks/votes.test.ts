import { expect, it } from 'vitest';
import type { Row } from '#my-cluster/report/types.ts';
import { quorumCauses, voteFindings } from '#my-cluster/risks/votes.ts';
import { type Case, clusterWith, type Facts, linesOf, nodesOf, rowOf, uplinkOf } from './support.ts';

const PAIR = { nodes: nodesOf({}, {}) };
const FOUR = { nodes: nodesOf({}, {}, {}, {}) };
const WITH_DEVICE = { ...PAIR, hasQdevice: true };
const DEVICE_ON_A = { ...WITH_DEVICE, qdeviceNode: 'a', qdeviceGuest: 100 };
const B_OFFLINE = { nodes: nodesOf({}, { isOffline: true }, {}) };

it.each<Case>([
  ['three nodes', {}, []],
  ['a single node with two votes', { nodes: nodesOf({ votes: 2 }) }, []],
  ['two nodes', PAIR, ['critical twoVotes']],
  ['four nodes', FOUR, ['note evenVotes']],
  [
    'three nodes with four votes',
    { nodes: nodesOf({ votes: 2 }, {}, {}) },
    ['critical decisiveVotes a', 'note evenVotes'],
  ],
  ['two nodes with auto_tie_breaker', { ...PAIR, autoTieBreaker: true }, []],
  ['four nodes with auto_tie_breaker', { ...FOUR, autoTieBreaker: true }, []],
  ['two_node', { ...PAIR, twoNode: true }, ['warning twoNode']],
  ['two nodes that may have a QDevice', { ...PAIR, hasQdevice: undefined }, []],
  ['two nodes with a QDevice', WITH_DEVICE, []],
  [
    'a QDevice that is assumed away',
    { ...WITH_DEVICE, assumed: { hasQdevice: false } },
    ['critical twoVotes (assumed)'],
  ],
  ['three nodes with a QDevice', { hasQdevice: true }, ['warning oddQdevice']],
  [
    'three nodes with an assumed QDevice',
    { assumed: { hasQdevice: true } },
    ['warning oddQdevice (assumed)'],
  ],
  ['a QDevice in a guest', DEVICE_ON_A, ['warning qdeviceOnNode 100 a']],
  ['an offline node', { ...B_OFFLINE, missingVotes: 1 }, ['critical missingVotes b']],
  ['an offline node and no quorum', { ...B_OFFLINE, lacksQuorum: true }, ['critical noQuorum b']],
  ['a silent QDevice', { ...WITH_DEVICE, isQdeviceSilent: true }, ['critical missingVotes QDevice']],
  [
    'a node that the QDevice does not vote for',
    { hasQdevice: true, nodes: nodesOf({}, { lacksQdevice: true }) },
    ['critical missingVotes QDevice'],
  ],
  ['a vote that is missing for no known reason', { missingVotes: 1 }, ['critical missingVotes']],
  ['no quorum for no known reason', { lacksQuorum: true }, ['critical noQuorum']],
])('rates the votes of %s', (_, facts, expected) => {
  expect(linesOf(voteFindings(clusterWith(facts)))).toEqual(expected);
});

const LOST = { quorum: 'lost' } as const;
const FENCED = { fenced: ['b'] };
const cable = (links: number[]) => ({ kind: 'cable', port: 'eno1', links }) as const;
const switchOf = (links: number[]) => ({ kind: 'switch', node: undefined, links }) as const;
const BOTH_ON_ONE_PORT = {
  nodes: nodesOf(
    { uplinks: [uplinkOf('eno1', { links: [0, 1] }), uplinkOf('eno2', { links: [0] })] },
    { uplinks: [uplinkOf('bond0', { ports: ['eno1', 'eno2'], links: [0, 1] })] },
    {},
  ),
};
const withDeadPort = (port: string): Facts => {
  const uplinks = [uplinkOf('bond0', { ports: ['eno1', 'eno2'], links: [0] }), uplinkOf('eno3')];
  return { nodes: nodesOf({ uplinks, deadPorts: [port] }, {}, {}) };
};
const DEAD_LINK = { nodes: nodesOf({}, { deadLinks: [1] }, {}) };

it.each<[string, Facts, Row, string]>([
  ['the only link of one node', { links: 1 }, rowOf(cable([0]), FENCED), 'warning oneLink'],
  ['the only link of all', { links: 1 }, rowOf(switchOf([0]), LOST), 'critical oneLink'],
  ['the only link seen', { links: undefined, seenLinks: 1 }, rowOf(cable([0])), 'warning oneLink'],
  ['one assumed link', { assumed: { links: 1 } }, rowOf(cable([0])), 'warning oneLink (assumed)'],
  ['a cable with both links', {}, rowOf(cable([0, 1])), 'warning sharedPort a eno1'],
  ['a switch with both links', {}, rowOf(switchOf([0, 1]), LOST), 'critical sharedSwitch'],
  [
    'the switch of a shared port',
    BOTH_ON_ONE_PORT,
    rowOf(switchOf([0, 1]), LOST),
    'critical sharedPort a eno1',
  ],
  [
    'the switch of everything',
    BOTH_ON_ONE_PORT,
    rowOf({ kind: 'sharedSwitch' }, LOST),
    'critical sharedSwitch',
  ],
  ['the link beside a dead one', DEAD_LINK, rowOf(cable([0])), 'critical linkDown b Link 1'],
  ['the switch beside a dead link', DEAD_LINK, rowOf(switchOf([0])), 'critical linkDown b Link 1'],
  ['the last port of a bond', withDeadPort('eno2'), rowOf(cable([0])), 'critical linkDown a eno2'],
  [
    'a cable beside an unrelated dead port',
    withDeadPort('eno3'),
    rowOf(cable([0]), FENCED),
    'warning outage a',
  ],
  ['a node, whatever its links', DEAD_LINK, rowOf({ links: [0, 1] }, LOST), 'critical decisiveVotes a'],
  ['a node, if others fence although quorum holds', {}, rowOf({}, FENCED), 'critical longToken'],
  ['a node, if nothing explains it', {}, rowOf(), 'warning outage a'],
  ['a second node', B_OFFLINE, rowOf({}, LOST), 'critical missingVotes b'],
  ['the node of the QDevice', DEVICE_ON_A, rowOf({}, LOST), 'critical qdeviceOnNode 100 a'],
  ['the other node', DEVICE_ON_A, rowOf({ node: 'b' }, LOST), 'critical decisiveVotes b'],
  ['the only node', { nodes: nodesOf({}) }, rowOf({}, LOST), 'critical singleNode a'],
  ['one of two nodes', PAIR, rowOf({}, { ...LOST, ...FENCED }), 'critical twoVotes'],
  [
    'one of two nodes without their QDevice',
    { ...DEVICE_ON_A, assumed: { hasQdevice: false } },
    rowOf({}, LOST),
    'critical twoVotes (assumed)',
  ],
  [
    'one of two nodes that may have a QDevice',
    { ...PAIR, hasQdevice: undefined },
    rowOf({}, LOST),
    'critical twoVotes (assumed)',
  ],
  [
    'the QDevice',
    WITH_DEVICE,
    rowOf({ kind: 'qdevice', node: undefined }, LOST),
    'critical decisiveVotes QDevice',
  ],
  ['a disk', {}, rowOf({ kind: 'disk' }, LOST), 'warning outage a'],
])('explains the quorum lost with %s', (_, facts, row, expected) => {
  expect(linesOf(quorumCauses(clusterWith(facts), row))).toEqual([expected]);
});
