import { describe, expect, it } from 'vitest';
import {
  deciderOf,
  explainedWith,
  fateOf,
  hasDeviceVote,
  hasQuorum,
  hostOf,
  nodeIds,
  tallyOf,
} from '#course/quiz/pictures/cluster-fate.ts';

/** `partitions` lists the running nodes, such as `12|3`, and `clients` those that reach the QDevice. */
function networkOf(nodes: number, partitions: string, clients?: string) {
  const idsIn = (text: string) => [...text].map(Number);
  const deviceClients = clients === undefined ? undefined : idsIn(clients);
  return { nodes, groups: partitions.split('|').map(idsIn), deviceClients };
}

describe('quorum', () => {
  it.each([
    ['the half with the lowest node ID wins a tie', 2, '1|2', '12', '1', '1'],
    ['the order of the halves does not matter', 2, '2|1', '12', '1', '1'],
    ['the lowest node ID counts, not the highest', 4, '23|14', '1234', '14', '14'],
    ['the half that alone reaches the QDevice wins', 2, '1|2', '2', '2', '2'],
    ['the larger partition beats the lowest node ID', 4, '1|234', '1234', '234', '234'],
    ['a minority never gets the vote', 4, '1', '1', '', ''],
    ['a node that does not reach the QDevice lacks its vote', 4, '12|34', '234', '2', '2'],
    ['two nodes do without their QDevice', 2, '12', '', '', '12'],
    ['a half without a QDevice is blocked', 2, '1|2', undefined, '', ''],
    ['two of three nodes are a majority', 3, '1|23', undefined, '', '23'],
  ])('%s', (_, nodes, partitions, clients, withVote, quorate) => {
    const network = networkOf(nodes, partitions, clients);
    const nodesWith = (test) => nodeIds(nodes).filter((node) => test(network, node));
    expect([nodesWith(hasDeviceVote).join(''), nodesWith(hasQuorum).join('')]).toEqual([withVote, quorate]);
  });

  it('counts the votes of nodes and QDevice that are off towards the total', () => {
    expect(tallyOf(networkOf(2, '1', ''), 1)).toEqual({ votes: 1, total: 3, needed: 2 });
    expect(tallyOf(networkOf(4, '123'), 4)).toEqual({ votes: 0, total: 4, needed: 3 });
  });
});

describe('the shop on node 1', () => {
  const pair = (partitions: string, clients?: string) => networkOf(2, partitions, clients);

  it.each([
    ['keeps notNeeded', pair('12'), {}, 1, 1, undefined],
    ['keeps notNeeded', pair('1|2', '12'), {}, 1, 1, undefined],
    ['keepsBlocked notNeeded', pair('1|2'), { ha: false }, 1, 1, undefined],
    ['unreachable notNeeded', pair('12'), { onLan: [2] }, undefined, 1, 'M7-P5'],
    ['reset noQuorum', pair('1|2'), { onLan: [2] }, undefined, 1, 'M8-P1'],
    ['reset takesOver', pair('1|2', '2'), {}, 2, 2, 'M8-P1'],
    ['dead takesOver', pair('2', '2'), {}, 2, 2, 'M8-P1'],
    ['dead noQuorum', pair('2'), { ha: false, replica: false }, undefined, 2, 'M7-P4'],
    ['dead noHa', pair('2', '2'), { ha: false, replica: false }, undefined, 2, 'M7-P1'],
    ['dead noReplica', pair('2', '2'), { replica: false }, undefined, 2, 'M7-P2'],
    ['dead unreachable', pair('2', '2'), { onLan: [] }, undefined, 2, 'M7-P5'],
    ['dead dead', pair(''), {}, undefined, 1, undefined],
    ['dead outranked takesOver', networkOf(3, '23'), { next: 3 }, 3, 3, 'M8-P1'],
  ])('has the outcomes "%s" (case %#)', (fates, network, changes, host, decider, question) => {
    const situation = { ...network, onLan: [1, 2, 3], shop: 1, ha: true, replica: true, ...changes };
    expect(nodeIds(network.nodes).map((node) => fateOf(situation, node))).toEqual(fates.split(' '));
    expect([hostOf(situation), deciderOf(situation), explainedWith(situation)]).toEqual([
      host,
      decider,
      question,
    ]);
  });
});
