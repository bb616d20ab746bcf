import { describe, expect, it } from 'vitest';
import { startSimulation } from '../../../../src/shell/simulation.ts';
import { quorumView } from '../../../../src/simulator/quorum/views.ts';
import {
  bondsOf,
  canHaveCeph,
  type OwnCluster,
  ownClusterName,
  readOwnCluster,
} from '../../../../src/simulator/scenarios/own-cluster-name.ts';

const all = [1, 2, 3, 4, 5].flatMap((nodes) =>
  bondsOf(nodes).flatMap((bond): OwnCluster[] => {
    const cephs = canHaveCeph({ nodes, bond })
      ? (['none', 'installed', 'running'] as const)
      : (['none'] as const);
    return cephs.map((ceph) => ({ nodes, bond, ceph }));
  }),
);

describe('a user-defined cluster', () => {
  it('has a unique name that round-trips', () => {
    expect(new Set(all.map(ownClusterName)).size).toBe(all.length);
    for (const made of all) expect(readOwnCluster(ownClusterName(made))).toEqual(made);
  });

  it.each(['0-nodes', '6-nodes', '3-nodes-qdevice', '2-nodes-ceph', '3-nodes-apart-ceph', 'trio', ''])(
    'cannot be read from the invalid name %j',
    (name) => {
      expect(readOwnCluster(name)).toBeUndefined();
    },
  );

  it.each(all.filter(({ bond }) => bond !== 'apart').map((made) => [ownClusterName(made), made] as const))(
    'has all its votes: %s',
    (name, { nodes, bond }) => {
      const { world } = startSimulation(name);
      const votes = nodes + (bond === 'qdevice' ? 1 : 0);
      expect(quorumView(world, 'PMX1')).toMatchObject({ expectedVotes: votes, totalVotes: votes });
    },
  );
});
