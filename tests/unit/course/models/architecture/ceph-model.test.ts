import { expect, it } from 'vitest';
import {
  type CephEvent,
  cephAfter,
  GRACE_SECONDS,
  groupOfObject,
  OUT_SECONDS,
} from '#course/models/architecture/ceph-model.ts';
import { groupStates, ioState } from '#simulator/ceph/groups.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { EXAMPLES, OBJECT_COUNT, stateOf, withEvent } from '#widgets/explorables/cluster/ceph/settings.ts';
import { bootedWorld } from '../../../support/booted-world.ts';

/** Plays the events on the full simulator. A host that has just failed gets less than the grace period. */
function simulated(minSize: number, events: readonly CephEvent[]): CephCluster {
  const world = bootedWorld(presets['trio-ceph'], 1);
  const engine = createEngine(
    world,
    clusterSubsystems.map((make) => make()),
  );
  const [ceph] = Object.values(world.ceph);
  if (!ceph) throw new Error('The preset has no Ceph cluster.');
  ceph.pools = ceph.pools.map((pool) => ({ ...pool, minSize }));
  const failed = new Set<string>();
  const wait = (seconds: number) => engine.runUntil(world.kernel.nowMs + 1000 * seconds);
  for (const [at, event] of events.entries()) {
    if (event === 'grace' || event === 'wait') {
      wait(event === 'grace' ? GRACE_SECONDS : OUT_SECONDS + GRACE_SECONDS);
      continue;
    }
    if (at > 0) wait(60);
    const isBack = failed.delete(event);
    if (!isBack) failed.add(event);
    const osd = ceph.osds.find(({ id }) => event === `osd${id}`);
    engine.apply({
      kind: 'hardware.fault',
      fault: osd
        ? { kind: isBack ? 'plug-disk' : 'pull-disk', host: osd.host, disk: osd.device }
        : { kind: isBack ? 'power-on' : 'power-off', host: event },
    });
    wait(isBack ? 150 : GRACE_SECONDS - 10);
  }
  return ceph;
}

const summary = (cluster: CephCluster) => ({
  io: ioState(cluster),
  monitors: cluster.quorum.length,
  osds: cluster.osds.map(({ isUp, isIn }) => [isUp, isIn]),
  states: [
    ...new Set(groupStates(cluster).flatMap(({ pool, state }) => (pool.name === 'vm_nvme' ? state : []))),
  ],
});

it.each<[number, readonly CephEvent[], string]>([
  [2, ['PMX3'], 'pauses'],
  [2, ['PMX3', 'grace'], 'flows'],
  [2, ['PMX3', 'wait'], 'flows'],
  [1, ['osd1', 'PMX3', 'wait'], 'pauses'],
  [1, ['osd1', 'PMX3', 'wait', 'wait'], 'flows'],
  [2, EXAMPLES.two.events, 'blocked'],
  [1, EXAMPLES.two.events, 'blocked'],
  [2, ['PMX3', 'PMX2', 'PMX2'], 'flows'],
  [2, EXAMPLES.single.events, 'blocked'],
  [1, EXAMPLES.single.events, 'flows'],
  [2, EXAMPLES.lost.events, 'flows'],
  [1, EXAMPLES.lost.events, 'blocked'],
])('min_size %i after %j: I/O %s, as in the simulator', (minSize, events, io) => {
  const state = cephAfter({ nodes: 3, osdsPerNode: 1, minSize }, events);
  expect(state.io).toBe(io);
  expect(summary(state.cluster)).toEqual(summary(simulated(minSize, events)));
});

it('only a fourth node restores the third copy', () => {
  const copies = (nodes: number) => cephAfter({ nodes, osdsPerNode: 1, minSize: 2 }, ['PMX3', 'wait']).copies;
  expect([copies(3), copies(4)]).toEqual([2, 3]);
});

it('copies are on different hosts, and a fourth node takes at most one from each PG', () => {
  const [three, four] = [3, 4].map((nodes) => cephAfter({ nodes, osdsPerNode: 2, minSize: 2 }, []).groups);
  for (const [at, { osds, acting }] of (four ?? []).entries()) {
    expect(new Set(osds.map(({ host }) => host)).size).toBe(3);
    expect(acting.filter((id) => three?.[at]?.acting.includes(id)).length).toBeGreaterThanOrEqual(2);
  }
  expect(four?.some(({ osds }) => osds.some(({ host }) => host === 'PMX4'))).toBe(true);
});

it('the cluster recovers when the last copy returns', () => {
  expect(stateOf('failure', withEvent(EXAMPLES.lost, 'osd0'))).toMatchObject({ io: 'flows', copies: 3 });
});

it('the objects on the slider cover exactly the eight PGs', () => {
  const groups = new Set(Array.from({ length: OBJECT_COUNT }, (_, at) => groupOfObject(at + 1)));
  expect([...groups].sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
});
