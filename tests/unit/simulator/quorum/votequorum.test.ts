/** The rules of votequorum(5) on one node, without a World. */
import { describe, expect, test } from 'vitest';
import type { Votequorum } from '#simulator/quorum/state.ts';
import type { CorosyncConfig } from '#simulator/quorum/types.ts';
import { rereadVoteSettings, startVotequorum } from '#simulator/quorum/vote-settings.ts';
import {
  applyLastManStanding,
  enterRing,
  type NodeInfo,
  nodeInfo,
  ownNode,
  recalculate,
  receiveDeviceVotes,
  receiveNodeInfo,
  setExpected,
  totalVotes,
} from '#simulator/quorum/votequorum.ts';
import { type ClusterOptions, clusterConfig } from './cluster.ts';

const ATB = { autoTieBreaker: true };
const LMS = { lastManStanding: true };

/** One node's count, which has seen no other node yet. */
function voter(
  nodes: number,
  config: Partial<CorosyncConfig> = {},
  nodeId = 1,
  options: ClusterOptions = {},
) {
  const whole = clusterConfig(nodes, { ...options, config });
  const vq = startVotequorum(whole, nodeId);
  let startsWindow = false;
  /** Forms a membership of the nodes whose ids are the digits of `ids`, and returns whether it is quorate. */
  const ring = (ids: string, status: Partial<NodeInfo> = {}): boolean => {
    const members = [...ids].map(Number);
    startsWindow = enterRing(vq, members);
    for (const id of members)
      receiveNodeInfo(
        vq,
        id === nodeId ? nodeInfo(vq) : { ...nodeInfo(startVotequorum(whole, id)), ...status },
      );
    return vq.isQuorate;
  };
  return { vq, ring, startsWindow: () => startsWindow };
}

const countOf = (vq: Votequorum) => `${totalVotes(vq)} of ${ownNode(vq).expectedVotes}, quorum ${vq.quorum}`;

describe('the quorum', () => {
  test.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
  ])('of %i nodes is %i votes', (nodes, quorum) => {
    const { vq, ring } = voter(nodes);
    expect(ring('12345'.slice(0, quorum))).toBe(true);
    expect(vq.quorum).toBe(quorum);
  });

  test('follows expected_votes, if that is set', () => {
    expect(voter(3, { expectedVotes: 7 }).ring('123')).toBe(false);
  });

  test('rises with the votes present, and does not fall when they leave', () => {
    const { vq, ring } = voter(5, { expectedVotes: 1 });
    ring('12345');
    expect(ring('12')).toBe(false);
    expect(countOf(vq)).toBe('2 of 5, quorum 3');
  });

  test('follows a quorate member that expects more, and falls again only on request', () => {
    const { vq, ring } = voter(3);
    ring('12');
    expect(nodeInfo(vq).isQuorate).toBe(true);
    ring('12', { isQuorate: true, expectedVotes: 9 });
    expect(countOf(vq)).toBe('2 of 3, quorum 5');
    expect(ring('12')).toBe(false);
    receiveDeviceVotes(vq, 2, 0);
    expect(vq.quorum).toBe(5);
    setExpected(vq, 3);
    expect([vq.quorum, vq.isQuorate]).toEqual([2, true]);
  });

  test('is taken over from a quorate member, but not from one without quorum', () => {
    const { vq, ring } = voter(5);
    expect(ring('12', { expectedVotes: 2 })).toBe(false);
    expect(ring('12', { expectedVotes: 9 })).toBe(false);
    expect(countOf(vq)).toBe('2 of 5, quorum 3');
    expect(ring('12', { expectedVotes: 2, isQuorate: true })).toBe(true);
    expect(countOf(vq)).toBe('2 of 2, quorum 2');
  });

  test('is withheld from a node that has just started', () => {
    const { vq } = voter(1);
    expect([vq.isQuorate, nodeInfo(vq)]).toMatchObject([false, { isQuorate: false, isDeviceAlive: false }]);
  });
});

describe('two_node and wait_for_all', () => {
  test('two_node lets one node go on, but only after it has seen the other', () => {
    const { ring } = voter(2, { twoNode: true });
    expect([ring('1'), ring('12'), ring('1')]).toEqual([false, true, true]);
    expect(voter(2, { twoNode: true, waitForAll: false }).ring('1')).toBe(true);
  });

  test('two_node has no effect while there are more than two voters, or beside auto_tie_breaker', () => {
    const two = voter(2, { twoNode: true });
    two.ring('12');
    expect(two.vq.quorum).toBe(1);
    ownNode(two.vq).hasDeviceVote = true;
    recalculate(two.vq, false);
    expect(two.vq.quorum).toBe(2);
    const three = voter(3, { twoNode: true });
    three.ring('123');
    expect(three.vq.quorum).toBe(2);
    const { ring } = voter(2, { twoNode: true, ...ATB }, 2);
    expect([ring('12'), ring('2')]).toEqual([true, false]);
  });

  test('wait_for_all waits again after quorum was lost', () => {
    const { vq, ring } = voter(3, { waitForAll: true });
    expect(nodeInfo(vq).isWaitingForAll).toBe(true);
    expect([ring('12'), ring('123'), ring('12')]).toEqual([false, true, true]);
    expect(nodeInfo(vq).isWaitingForAll).toBe(false);
    expect([ring('1'), ring('12')]).toEqual([false, false]);
  });

  test.each([
    [{ isQuorate: true, isWaitingForAll: false }, false],
    [{ isQuorate: true, isWaitingForAll: true }, true],
    [{ isQuorate: false, isWaitingForAll: false }, true],
  ])('wait_for_all ends with a member that is quorate and waits no more: %j', (status, isWaiting) => {
    const { vq, ring } = voter(3, { waitForAll: true });
    ring('12', status);
    expect(vq.isWaitingForAll).toBe(isWaiting);
  });
});

describe('auto_tie_breaker', () => {
  test.each<[string | undefined, Votequorum['tieBreaker']]>([
    [undefined, 'lowest'],
    ['highest', 'highest'],
    ['3  1', [3, 1]],
    ['3 0', 'none'],
    ['3 1.5', 'none'],
  ])('reads the node setting %j', (autoTieBreakerNode, tieBreaker) => {
    expect(voter(4, { ...ATB, autoTieBreakerNode }).vq.tieBreaker).toEqual(tieBreaker);
  });

  test('needs wait_for_all if the number of votes is odd', () => {
    expect(voter(3, ATB).vq.tieBreaker).toBe('none');
    expect(voter(3, { ...ATB, waitForAll: true }).vq.tieBreaker).toBe('lowest');
    expect(voter(3, ATB, 1, { votes: [2, 1, 1] }).vq.tieBreaker).toBe('lowest');
  });

  test.each<[string, number, string, boolean]>([
    ['lowest', 1, '1234 12', true],
    ['lowest', 3, '1234 34', false],
    ['lowest', 1, '1234 12 1', false],
    ['lowest', 2, '1234 234 23', true],
    ['lowest', 1, '12', false],
    ['highest', 3, '1234 34', true],
    ['highest', 1, '1234 12', false],
    ['highest', 2, '1234 123 23', true],
    ['3 2', 3, '1234 13', true],
    ['3 2', 2, '1234 12', false],
    ['3 2', 2, '1234 124 12', true],
    ['4 3 2', 2, '1234 123 12', false],
    ['3', 1, '1234 124 14', false],
  ])(
    'with the node %j, node %i after the rings %s is quorate: %s',
    (autoTieBreakerNode, nodeId, rings, isQuorate) => {
      const { ring } = voter(4, { ...ATB, autoTieBreakerNode }, nodeId);
      expect(
        rings
          .split(' ')
          .map((ids) => ring(ids))
          .at(-1),
      ).toBe(isQuorate);
    },
  );

  test('lets two of five nodes go on only if the others cannot have quorum', () => {
    const isQuorateAfter = (...rings: string[]) => {
      const { ring } = voter(5, { ...ATB, waitForAll: true });
      return rings.map((ids) => ring(ids)).at(-1);
    };
    expect([isQuorateAfter('12345', '12'), isQuorateAfter('12345', '1234', '12')]).toEqual([false, true]);
  });
});

describe('last_man_standing', () => {
  test('lowers the expected votes of a quorate partition only', () => {
    const { vq, ring } = voter(5, LMS);
    ring('12345');
    ring('123');
    applyLastManStanding(vq);
    expect(countOf(vq)).toBe('3 of 3, quorum 2');
    ring('1');
    applyLastManStanding(vq);
    expect(countOf(vq)).toBe('1 of 3, quorum 2');
  });

  test.each<[Partial<CorosyncConfig>, number, string, boolean]>([
    [LMS, 1, '123', true],
    [LMS, 1, '1234', false],
    [LMS, 1, '12', false],
    [{}, 1, '123', false],
    [{ ...LMS, ...ATB }, 1, '12', true],
    [{ ...LMS, ...ATB }, 1, '1234', false],
    [{ ...LMS, ...ATB }, 3, '34', false],
  ])('with %j starts its window on node %i of four in the ring %s: %s', (config, nodeId, ids, starts) => {
    const { ring, startsWindow } = voter(4, config, nodeId);
    ring('1234');
    ring(ids);
    expect(startsWindow()).toBe(starts);
  });

  test('keeps a vote for a QDevice that a reload has added', () => {
    const { vq, ring } = voter(4, LMS);
    rereadVoteSettings(vq, clusterConfig(4, { device: 'ffsplit' }));
    ring('1234');
    ring('123');
    applyLastManStanding(vq);
    expect(countOf(vq)).toBe('3 of 4, quorum 3');
  });

  test('is turned off by a node with several votes', () => {
    const { vq, ring } = voter(3, LMS, 1, { votes: [1, 1, 2] });
    ring('12');
    expect(vq.lastManStanding).toBe(true);
    ring('123');
    expect(vq.lastManStanding).toBe(false);
  });

  test('with auto_tie_breaker also starts its window in an unchanged ring that has just enough nodes', () => {
    const { ring, startsWindow } = voter(4, { ...LMS, ...ATB });
    ring('123');
    ring('123');
    expect(startsWindow()).toBe(true);
  });

  test('waits ten seconds unless another window is set', () => {
    expect(voter(3, LMS).vq.lastManStandingWindowMs).toBe(10_000);
    expect(voter(3, { lastManStandingWindowMs: 500 }).vq.lastManStandingWindowMs).toBe(500);
  });
});

describe('the votes of a QDevice', () => {
  test('are one fewer than the nodes with lms, and count only while it votes', () => {
    const { vq, ring } = voter(3, {}, 1, { device: 'lms' });
    expect(ring('1')).toBe(false);
    ownNode(vq).hasDeviceVote = true;
    recalculate(vq, false);
    expect([countOf(vq), vq.isQuorate]).toEqual(['3 of 5, quorum 3', true]);
  });

  test('raise the expected votes when a member reports more of them', () => {
    const { vq, ring } = voter(2);
    ring('12');
    receiveDeviceVotes(vq, 2, 2);
    expect(countOf(vq)).toBe('2 of 4, quorum 3');
  });

  test('are expected with ffsplit only once all nodes were seen', () => {
    const { vq, ring } = voter(2, {}, 1, { device: 'ffsplit' });
    ring('1');
    expect(countOf(vq)).toBe('1 of 2, quorum 2');
    ring('12');
    expect(countOf(vq)).toBe('2 of 3, quorum 2');
  });

  test.each([
    ['1', false, 2],
    ['1', true, 1],
    ['123', true, 2],
  ])(
    'fall only for a node without quorum that hears a quorate one (ring %s, sender quorate: %s)',
    (ids, isQuorate, votes) => {
      const { vq, ring } = voter(3, {}, 1, { device: 'lms' });
      ring(ids);
      vq.nodes[2] = { ...ownNode(vq), isQuorate };
      receiveDeviceVotes(vq, 2, 1);
      expect(vq.deviceVotes).toBe(votes);
    },
  );
});
