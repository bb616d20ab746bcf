import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import {
  type CustomCluster,
  canHaveCeph,
  customClusterName,
  parseCustomClusterName,
  topologiesOf,
} from '#simulator/scenarios/custom-cluster-name.ts';

const all = [1, 2, 3, 4, 5].flatMap((nodes) =>
  topologiesOf(nodes).flatMap((topology): CustomCluster[] => {
    const cephs = canHaveCeph({ nodes, topology })
      ? (['none', 'installed', 'running'] as const)
      : (['none'] as const);
    return cephs.map((ceph) => ({ nodes, topology, ceph }));
  }),
);

describe('a user-defined cluster', () => {
  it('has a unique name that round-trips', () => {
    expect(new Set(all.map(customClusterName)).size).toBe(all.length);
    for (const cluster of all) expect(parseCustomClusterName(customClusterName(cluster))).toEqual(cluster);
  });

  it.each(['0-nodes', '6-nodes', '3-nodes-qdevice', '2-nodes-ceph', '3-nodes-apart-ceph', 'trio', ''])(
    'cannot be read from the invalid name %j',
    (name) => {
      expect(parseCustomClusterName(name)).toBeUndefined();
    },
  );

  it.each(
    all
      .filter(({ topology }) => topology !== 'apart')
      .map((cluster) => [customClusterName(cluster), cluster] as const),
  )('has all its votes: %s', (name, { nodes, topology }) => {
    const { world } = startSimulation(name);
    const votes = nodes + (topology === 'qdevice' ? 1 : 0);
    expect(quorumView(world, 'PMX1')).toMatchObject({ expectedVotes: votes, totalVotes: votes });
  });
});
