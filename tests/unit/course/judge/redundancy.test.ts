/** Which changes leave a cluster with less redundancy than it had. */
import { describe, expect, it } from 'vitest';
import type { World } from '#course/exercise/exercise.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { lostRedundancy } from '#course/judge/redundancy.ts';
import { localJobs } from '#simulator/replication/due.ts';
import type { WorldDriver } from '#tools/conformance/world-driver.ts';
import { startCluster } from '../../simulator/quorum/cluster.ts';
import { type Action, observe, startTwoLinks, unplug } from '../../simulator/quorum/observe.ts';
import { PAIR, stateAfter, WORDING, worldOf } from './support.ts';

const WAIT = '\n@ advance 30s';

function lostBy(script: string, start: World = PAIR): string[] {
  return [
    ...new Set(lostRedundancy(start, stateAfter(script, start).world, WORDING).map(({ id }) => id)),
  ].sort();
}

it.each([
  ['PMX1# true', []],
  ['PMX1# zpool offline tank sdb', ['fewer-disks']],
  ['PMX1# zpool add -f tank sdc', ['fewer-disks']],
  ['PMX1# zpool add -f tank special sdc', ['fewer-disks']],
  ['PMX1# zpool add -f tank log sdc', []],
  ['PMX1# zpool create extra sdc', []],
  ['PMX2# zpool offline tank sdb; zpool export tank', ['fewer-disks']],
  ['PMX2# zpool offline tank sdb; zpool destroy tank', ['fewer-replicas']],
  ['PMX1# pvesr disable 100-0', ['fewer-replicas']],
  ['PMX1# pvecm qdevice remove', ['fewer-votes']],
  [`zeuge# systemctl stop corosync-qnetd${WAIT}`, ['fewer-votes']],
  [`@ fault power-off PMX2${WAIT}`, ['fewer-votes']],
  [`@ fault unplug PMX2 eno2${WAIT}`, ['fewer-links']],
  [`PMX1# systemctl stop corosync-qdevice${WAIT}`, []],
])('%j costs %j', (script, expected) => {
  expect(lostBy(script)).toEqual(expected);
});

describe('a part that is broken at the start', () => {
  it('may stay broken, but may not be removed', () => {
    const { world } = stateAfter('PMX1# zpool offline tank sdb');
    expect(lostBy('PMX1# true', world)).toEqual([]);
    expect(lostBy('PMX1# zpool detach tank sdb', world)).toEqual(['fewer-disks']);
  });

  it('counts as a configured vote', () => {
    const { world } = stateAfter(`zeuge# systemctl stop corosync-qnetd${WAIT}`);
    expect(lostBy('PMX1# pvecm qdevice remove', world)).toEqual(['fewer-votes']);
  });

  it('does not excuse adding a single disk', () => {
    const { world } = stateAfter('PMX1# zpool attach tank sda sdc; zpool wait tank; zpool offline tank sdb');
    expect(lostBy('PMX1# zpool add -f tank sdd', world)).toEqual(['fewer-disks']);
  });
});

describe('a pool with two mirrors', () => {
  const { world } = stateAfter('PMX1# zpool add tank mirror sdc sdd');

  it('is as redundant as the weaker one', () => {
    expect(lostBy('PMX1# zpool offline tank sdd', world)).toEqual(['fewer-disks']);
    const degraded = stateAfter('PMX1# zpool offline tank sdd', world).world;
    expect(lostBy('PMX1# zpool offline tank sdb', degraded)).toEqual([]);
    expect(lostBy('PMX1# zpool detach tank sdd', degraded)).toEqual(['fewer-disks']);
  });
});

describe('votes and links', () => {
  function stateOf(actor: WorldDriver, ...actions: Action[]): World {
    for (const action of actions) observe(actor, action);
    return { ...PAIR, ...actor.world };
  }
  const lost = (start: World, end: World) => lostRedundancy(start, end, WORDING).map(({ id }) => id);

  it('four voters tolerate no more failures than three', () => {
    const three = stateOf(startCluster(3));
    expect(lost(stateOf(startCluster(4)), three)).toEqual([]);
    expect(lost(stateOf(startCluster(3, { device: 'lms' }), unplug('w')), three)).toEqual([]);
  });

  it('are counted by the node that sees the most', () => {
    const start = stateOf(startCluster(3), { kind: 'power-off', host: 'n3' });
    for (const host of ['n1', 'n3']) expect(lost(start, stateOf(startCluster(3), unplug(host)))).toEqual([]);
  });

  it('count a dead link as configured', () => {
    const broken = stateOf(startTwoLinks(2), unplug('n2', 'eno2'));
    expect(lost(broken, stateOf(startCluster(2)))).toEqual(['fewer-links']);
  });

  it('need every link to every peer', () => {
    expect(lost(stateOf(startTwoLinks(3)), stateOf(startTwoLinks(3), unplug('n3', 'eno2')))).toEqual([
      'fewer-links',
    ]);
  });
});

describe('replicas', () => {
  it('count while they are copied again', () => {
    const { world } = stateAfter('PMX2# zfs destroy -r tank/vm-100-disk-0');
    expect(lostRedundancy(PAIR, world, WORDING)).toMatchObject([{ id: 'fewer-replicas' }]);
    const run = runFrom(stateAfter('PMX1# pvesr schedule-now 100-0', world).world);
    for (let step = 0; step < 700 && !localJobs(run.world, 'PMX1')[0]?.state.pid; step++)
      run.apply({ kind: 'advance', ms: 100 });
    expect(lostRedundancy(PAIR, run.world, WORDING)).toEqual([]);
  });

  it('of one guest do not make up for those of another', () => {
    expect(lostBy('PMX1# pvesr disable 100-0; pvesr create-local-job 101-0 PMX2\n@ advance 90s')).toEqual([
      'fewer-replicas',
    ]);
  });
});

it('finds a loss in another World only if that is at least as bad', () => {
  const offline = stateAfter('PMX1# zpool offline tank sdb').world;
  const harms = lostRedundancy(PAIR, offline, WORDING);
  expect(harms).toMatchObject([
    { text: expect.stringContaining('`tank` on PMX1'), coveredBy: ['single-disk', 'suspended'] },
  ]);
  expect([PAIR, offline].map((world) => harms[0]?.isMet(world))).toEqual([false, true]);
});

it.each([
  ['PMX1# pvecm qdevice remove', ['dead-vote', 'node-removed', 'forced-quorum']],
  ['PMX1# pvesr disable 100-0', ['unreplicated', 'stranded']],
])('leaves the loss by "%s" to the harms that name its cause', (script, coveredBy) => {
  expect(lostRedundancy(PAIR, stateAfter(script).world, WORDING)[0]).toMatchObject({ coveredBy });
});

it('counts the copies of a Ceph pool as configured and as written', () => {
  const ceph = worldOf({ cluster: 'trio-ceph' });
  expect(lostBy('PMX1# ceph osd pool set vm_nvme size 2', ceph)).toEqual(['fewer-copies']);
  expect(lostBy(`PMX2# systemctl stop ceph-osd@1${WAIT}`, ceph)).toEqual(['fewer-copies']);
});
