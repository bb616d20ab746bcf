import { describe, expect, it } from 'vitest';
import { RECOVERY_OBJECTS_PER_SECOND } from '#simulator/ceph/copies.ts';
import { copyCounts, ioState } from '#simulator/ceph/groups.ts';
import { placementGroups } from '#simulator/ceph/placement.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { bootedWorld } from '../../support/booted-world.ts';

const SECOND_MS = 1000;

function cephLab() {
  const world = bootedWorld(presets['trio-ceph'], 1);
  const engine = createEngine(
    world,
    clusterSubsystems.map((make) => make()),
  );
  const [ceph] = Object.values(world.ceph);
  if (ceph === undefined) throw new Error('no Ceph');
  return {
    world,
    ceph,
    fault: (fault: Fault) => engine.apply({ kind: 'hardware.fault', fault }),
    wait: (seconds: number) => engine.runUntil(world.kernel.nowMs + seconds * SECOND_MS),
    /** The payloads of all `ceph.health` events, in order. */
    told: () => world.events.flatMap(({ type, data }) => (type === 'ceph.health' ? [data] : [])),
  };
}

describe('Ceph on three nodes', () => {
  it('is healthy once all nodes are up, and then schedules no further checks', () => {
    const { world, ceph, wait } = cephLab();
    expect([ceph.told, ioState(ceph)]).toEqual([[], 'flows']);
    wait(600);
    expect(world.kernel.timers.filter(({ kind }) => kind === 'ceph.review')).toEqual([]);
  });

  it('pauses writes for 25 to 30 seconds, until a failed node is marked down', () => {
    const { ceph, fault, wait } = cephLab();
    fault({ kind: 'power-off', host: 'PMX3' });
    wait(25);
    expect(ioState(ceph)).toBe('pauses');
    wait(5);
    expect(ioState(ceph)).toBe('flows');
  });

  it('blocks I/O when a second node fails, and recovers after both are back', () => {
    const { ceph, fault, wait, told } = cephLab();
    const lost = ['PMX2', 'PMX3'];
    fault({ kind: 'power-off', host: 'PMX3' });
    wait(60);
    fault({ kind: 'power-off', host: 'PMX2' });
    wait(60);
    expect([ceph.quorum, ioState(ceph)]).toEqual([[], 'blocked']);
    for (const host of lost) fault({ kind: 'power-on', host });
    wait(300);
    expect([ceph.told, ioState(ceph)]).toEqual([[], 'flows']);
    expect(told().at(-1)).toEqual({ checks: [] });
  });

  it("marks a failed node's OSD out after ten minutes, and stays degraded", () => {
    const { ceph, fault, wait } = cephLab();
    fault({ kind: 'power-off', host: 'PMX3' });
    wait(700);
    expect(ceph.osds.map(({ isIn }) => isIn)).toEqual([true, true, false]);
    expect(ceph.told).toContain('PG_DEGRADED');
  });

  it('keeps the outstanding recovery when a disk fails again before it has caught up', () => {
    const { world, ceph, fault, wait } = cephLab();
    const disk = { host: 'PMX3', disk: 'nvme0n1' } as const;
    const leftS = () => copyCounts(world, ceph).degraded / RECOVERY_OBJECTS_PER_SECOND;
    fault({ kind: 'pull-disk', ...disk });
    wait(520);
    fault({ kind: 'plug-disk', ...disk });
    wait(1);
    const before = leftS();
    expect(before).toBeGreaterThan(40);
    fault({ kind: 'pull-disk', ...disk });
    wait(30);
    fault({ kind: 'plug-disk', ...disk });
    wait(1);
    // The 30 objects written meanwhile take three seconds, and one second has passed.
    expect(leftS()).toBeCloseTo(before + 2, 0);
  });

  it('starts the grace period again when the monitors regain their majority', () => {
    const { ceph, fault, wait } = cephLab();
    for (const host of ['PMX2', 'PMX3']) fault({ kind: 'unplug', host, nic: 'eno3' });
    wait(300);
    fault({ kind: 'plug', host: 'PMX3', nic: 'eno3' });
    wait(25);
    expect([ceph.quorum, ioState(ceph)]).toEqual([['PMX1', 'PMX3'], 'pauses']);
    wait(10);
    expect(ioState(ceph)).toBe('flows');
  });

  it('waits 15 minutes for a silent OSD that only one host can report, and warns of slow ops', () => {
    const { ceph, fault, wait } = cephLab();
    fault({ kind: 'pull-disk', host: 'PMX2', disk: 'nvme0n1' });
    fault({ kind: 'power-off', host: 'PMX3' });
    wait(890);
    expect(ceph.osds[2]?.isUp).toBe(true);
    expect(ceph.told).toContain('SLOW_OPS');
    wait(30);
    expect(ceph.osds[2]?.isUp).toBe(false);
    expect(ceph.told).not.toContain('SLOW_OPS');
  });

  it('treats a node that is cut off from the network as down', () => {
    const { ceph, fault, wait } = cephLab();
    fault({ kind: 'unplug', host: 'PMX1', nic: 'eno3' });
    wait(30);
    expect([ceph.quorum, ceph.osds.map(({ isUp }) => isUp)]).toEqual([
      ['PMX2', 'PMX3'],
      [false, true, true],
    ]);
    fault({ kind: 'plug', host: 'PMX1', nic: 'eno3' });
    wait(30);
    expect(ceph.told).toEqual([]);
  });
});

describe('replica placement', () => {
  it('never uses a host twice, and moves little data when a fifth host is added', () => {
    const { ceph } = cephLab();
    const [first] = ceph.osds;
    if (first === undefined) throw new Error('no OSD');
    const onHosts = (count: number): CephCluster => ({
      ...ceph,
      osds: Array.from({ length: 2 * count }, (_, id) => ({ ...first, id, host: `h${id % count}` })),
    });
    const [four, five] = [placementGroups(onHosts(4)), placementGroups(onHosts(5))];
    for (const { osds } of five) expect(new Set(osds.map(({ host }) => host)).size).toBe(3);
    const moved = five.flatMap(({ osds }, at) =>
      osds.filter(({ host }) => !four[at]?.osds.some((before) => before.host === host)),
    );
    expect(new Set(moved.map(({ host }) => host))).toEqual(new Set(['h4']));
  });
});
