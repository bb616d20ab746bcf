import { describe, expect, test } from 'vitest';
import type { CorosyncConfig } from '#simulator/quorum/types.ts';
import { rereadVoteSettings, startVotequorum } from '#simulator/quorum/vote-settings.ts';
import { ownNode } from '#simulator/quorum/votequorum.ts';
import { type ClusterOptions, clusterConfig } from './cluster.ts';

describe('a reload', () => {
  test('applies the votes, and tells whether the expected ones have changed', () => {
    const vq = startVotequorum(clusterConfig(3), 2);
    expect(rereadVoteSettings(vq, clusterConfig(3))).toBe(false);
    expect(rereadVoteSettings(vq, clusterConfig(3, { votes: [1, 4, 1], device: 'ffsplit' }))).toBe(true);
    expect([ownNode(vq), vq.deviceVotes]).toMatchObject([{ votes: 4, expectedVotes: 6 }, 1]);
  });

  test.each<[Partial<CorosyncConfig>, ClusterOptions, boolean]>([
    [{}, { config: { twoNode: true } }, true],
    [{ twoNode: true }, {}, false],
    [{ autoTieBreaker: true }, { config: { twoNode: true } }, false],
    [{}, { config: { twoNode: true }, device: 'ffsplit' }, false],
  ])('from %j to %j leaves two_node %s', (before, after, twoNode) => {
    const vq = startVotequorum(clusterConfig(2, { config: before }), 1);
    rereadVoteSettings(vq, clusterConfig(2, after));
    expect(vq.twoNode).toBe(twoNode);
  });
});
