/** The decisions of ffsplit and lms, as corosync-qdevice(8) describes them. */
import { describe, expect, test } from 'vitest';
import { ffsplitWinner, isMembershipStable, lmsBallot } from '#simulator/quorum/qnetd-algorithms.ts';
import type { QnetdClient, QnetdCluster } from '#simulator/quorum/state.ts';
import { type Split, steadyState } from '#simulator/quorum/steady-state.ts';

const idsOf = (digits: string) => [...digits].map(Number);

function clientOf(nodeId: number, ring: string, nodes: number, counter = 1): QnetdClient {
  const members = idsOf(ring);
  return {
    host: '',
    address: '',
    port: 0,
    configVersion: 1,
    isVotePushed: false,
    answeredAtMs: 0,
    nodeId,
    configuredNodeIds: idsOf('123456'.slice(0, nodes)),
    ring: { counter, lowestNodeId: Math.min(...members), members },
  };
}

function clusterOf(clients: QnetdClient[], more: Partial<QnetdCluster> = {}): QnetdCluster {
  const byId = Object.fromEntries(clients.map((client) => [client.nodeId, client]));
  return { algorithm: 'ffsplit', quoratePartition: [], clients: byId, ...more };
}

/** The clients of a split such as `12|34`. Only the nodes in `connected` reach qnetd. */
function clientsOf(split: string, connected: string): QnetdClient[] {
  const nodes = split.replaceAll('|', '').length;
  return split
    .split('|')
    .flatMap((ring) => idsOf(ring).map((nodeId) => clientOf(nodeId, ring, nodes)))
    .filter(({ nodeId }) => idsOf(connected).includes(nodeId));
}

test.each<[string, string, string, Partial<QnetdCluster>, string]>([
  ['a majority, even with fewer clients', '1|234', '12', {}, '234'],
  [
    'a majority, whoever had the vote',
    '123|4',
    '14',
    { quoratePartition: [4], tieBreaker: 'highest' },
    '123',
  ],
  ['no minority, even if it is the only client', '1|234', '1', {}, ''],
  ['the only half that it sees', '12|34', '3', {}, '34'],
  ['a half beside two single nodes', '1|2|34', '1234', {}, '34'],
  ['the second half if that has more clients', '12|34', '134', { quoratePartition: [1, 2] }, '34'],
  [
    'the first half if that has more clients',
    '12|34',
    '123',
    { quoratePartition: [3, 4], tieBreaker: 'highest' },
    '12',
  ],
  ['the half that had the vote', '12|34', '1234', { quoratePartition: [3, 4] }, '34'],
  [
    'the half that had the vote, before the tie breaker',
    '1|2',
    '12',
    { quoratePartition: [1], tieBreaker: '2' },
    '1',
  ],
  ['the tie breaker if both had the vote', '12|34', '1234', { quoratePartition: [1, 2, 3, 4] }, '12'],
  [
    'the tie breaker if told to ignore the past',
    '1|2',
    '12',
    { quoratePartition: [2], keepsActivePartition: false },
    '1',
  ],
  ['the half with the highest id', '12|34', '1234', { tieBreaker: 'highest' }, '34'],
  ['the half with a given id', '14|23', '1234', { tieBreaker: '3' }, '23'],
  ['the half with the lowest id, even if that node is no client', '14|23', '24', {}, '14'],
])('ffsplit chooses %s', (_, split, connected, more, winner) => {
  expect(ffsplitWinner(clusterOf(clientsOf(split, connected), more)).join('')).toBe(winner);
});

test.each<[string, QnetdClient[], boolean]>([
  ['two partitions', clientsOf('12|34', '1234'), true],
  [
    'a member that reports another ring',
    [clientOf(1, '1', 3), clientOf(2, '12', 3), clientOf(3, '3', 3)],
    false,
  ],
  ['a member that reports an older ring', [clientOf(1, '12', 2, 5), clientOf(2, '12', 2)], false],
  ['one ring id with other members', [clientOf(1, '12', 3), clientOf(2, '123', 3)], false],
  ['different node lists', [clientOf(1, '1', 2), clientOf(2, '2', 3)], false],
])('ffsplit judges whether it can decide with %s', (_, clients, isStable) => {
  expect(isMembershipStable(clusterOf(clients))).toBe(isStable);
});

describe('lms', () => {
  const ballots = (clients: QnetdClient[], more: Partial<QnetdCluster> = {}) =>
    clients.map((client) => lmsBallot(clusterOf(clients, more), client)).join(' ');

  test.each<[string, string, string, Partial<QnetdCluster>, string]>([
    ['the last node', '1|2|3', '3', {}, 'ack'],
    ['the larger partition', '1|23', '123', {}, 'nack ack ack'],
    ['more clients, not more members', '123|45', '145', {}, 'nack ack ack'],
    ['the lowest client in a tie', '1|2|3', '23', {}, 'ack nack'],
    ['the highest client in a tie', '1|2|3', '12', { tieBreaker: 'highest' }, 'nack ack'],
    ['the tie breaker, even in a smaller partition', '1|23|45', '12345', {}, 'ack nack nack nack nack'],
    ['nobody if the tie breaker is no client', '1|2|3', '12', { tieBreaker: '3' }, 'nack nack'],
  ])('votes for %s', (_, split, connected, more, expected) => {
    expect(ballots(clientsOf(split, connected), more)).toBe(expected);
  });

  test('refuses a newcomer only while another partition has the vote', () => {
    const ballotsAfter = (split: string, decided: Record<number, QnetdClient['decided']>) =>
      ballots(clientsOf(split, '123').map((client) => ({ ...client, decided: decided[client.nodeId] })));
    expect(ballotsAfter('12|3', { 3: 'ack' })).toBe('nack nack nack');
    expect(ballotsAfter('12|3', { 3: 'nack' })).toBe('ack ack nack');
    expect(ballotsAfter('12|3', { 1: 'ack' })).toBe('ack ack nack');
    expect(ballotsAfter('12|3', { 1: 'nack', 2: 'nack', 3: 'ack' })).toBe('ack ack nack');
  });

  test('makes both sides wait while one still reports the old ring', () => {
    expect(ballots([clientOf(1, '1', 3, 5), clientOf(2, '12', 3), clientOf(3, '3', 3)])).toMatch(
      /^wait wait n?ack$/,
    );
  });
});

describe('the steady state after a split', () => {
  const stateOf = (split: string, more: Partial<Split> = {}) => {
    const all = idsOf(split.replaceAll('|', '')).sort();
    const groups = split.split('|').map(idsOf);
    return steadyState({
      votes: all.map(() => 1),
      groups,
      hasDevice: true,
      deviceClients: all,
      previous: [],
      forced: [],
      ...more,
    });
  };

  test.each<[string, Partial<Split>, string]>([
    ['1|2', { hasDevice: false }, ''],
    ['1|2', { hasDevice: false, votes: [1, 2] }, '2'],
    ['1|2', { hasDevice: false, forced: [2] }, '2'],
    ['1|2', {}, '1'],
    ['1|2', { previous: [2] }, '2'],
    ['1|2', { deviceClients: [2] }, '2'],
    ['1|2', { deviceClients: [] }, ''],
    ['12|34', { deviceClients: [2] }, '2'],
    ['1|23', {}, '23'],
    ['13|2', {}, '13'],
    ['1|23', { deviceClients: [1] }, '1'],
    ['1|23', { deviceClients: [] }, ''],
  ])('%s with %j leaves quorum to "%s"', (split, more, quorate) => {
    const tallies = [...stateOf(split, more).tallies];
    expect(tallies.flatMap(([id, { isQuorate }]) => (isQuorate ? [id] : [])).join('')).toBe(quorate);
  });

  test('counts the votes of the algorithm that pvecm sets up', () => {
    expect(stateOf('12')).toMatchObject({ algorithm: 'ffsplit', deviceVotes: 1, expected: 3, quorum: 2 });
    const { tallies, ...whole } = stateOf('1|23');
    expect(whole).toEqual({ algorithm: 'lms', deviceVotes: 2, expected: 5, quorum: 3, chosen: [2, 3] });
    expect([...tallies.values()]).toMatchObject([
      { total: 1, fromDevice: 0, expected: 5, quorum: 3 },
      { total: 4, fromDevice: 2 },
      { members: [2, 3] },
    ]);
  });
});
