import { describe, expect, it } from 'vitest';
import { answersOn, isPoolHealthy, isReplicated, isStartedByHa } from '#course/exercise/facts/cluster.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { parseCustomClusterName } from '#simulator/scenarios/custom-cluster-name.ts';
import { type Choices, choicesOf, startOf } from '#widgets/workbench/cluster-form/start.ts';

function build(
  name: string,
  contents: Pick<Choices, 'pool' | 'hasGuests'>,
  release: '9.2' | '8.4' | '7.3' = '9.2',
) {
  const cluster = parseCustomClusterName(name);
  if (!cluster) throw new Error(`no cluster '${name}'`);
  const choices = { ...cluster, ...contents, release };
  expect(choicesOf(startOf(choices))).toEqual(choices);
  const { world } = simulationOf(startOf(choices));
  const nodes = Array.from({ length: cluster.nodes }, (_, at) => `PMX${at + 1}`);
  return { world, nodes };
}

describe('a cluster from the form', () => {
  it.each(['mirror', 'mirrors', 'raidz1', 'raidz2'] as const)('has the pool as %s on every node', (pool) => {
    const { world, nodes } = build('3-nodes', { pool, hasGuests: false });
    for (const host of nodes) expect(isPoolHealthy(world, host, 'tank')).toBe(true);
  });

  it.each(['9.2', '8.4', '7.3'] as const)('has running, replicated guests with release %s', (release) => {
    const { world } = build('2-nodes-qdevice', { pool: 'mirror', hasGuests: true }, release);
    expect(['100', '101'].map((vmid) => answersOn(world, 'PMX1', vmid))).toEqual([true, true]);
    expect(isReplicated(world, 'PMX1', '100-0', '101-0')).toBe(true);
  });

  it('replicates its guests to every other node', () => {
    const { world } = build('5-nodes', { pool: 'raidz2', hasGuests: true });
    const jobs = ['100', '101'].flatMap((vmid) => [0, 1, 2, 3].map((job) => `${vmid}-${job}`));
    expect(isReplicated(world, 'PMX1', ...jobs)).toBe(true);
  });

  it('has a VM on Ceph under HA', () => {
    const { world } = build('5-nodes-ceph', { pool: 'none', hasGuests: true });
    expect(answersOn(world, 'PMX1', '100')).toBe(true);
    expect(isStartedByHa(world, 'PMX1', 'PMX1', 'vm:100')).toBe(true);
  });

  it.each(['1-nodes-apart', '2-nodes-apart'])('has running guests on %s', (name) => {
    const { world } = build(name, { pool: 'raidz1', hasGuests: true });
    expect(['100', '101'].map((vmid) => answersOn(world, 'PMX1', vmid))).toEqual([true, true]);
  });

  it('has no guests without a storage for them', () => {
    const start = startOf({
      nodes: 2,
      topology: 'cluster',
      ceph: 'none',
      pool: 'none',
      hasGuests: true,
      release: '9.2',
    });
    expect([start.workload, start.setup]).toEqual([undefined, []]);
  });
});
