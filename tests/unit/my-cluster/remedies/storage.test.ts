import { describe, expect, it } from 'vitest';
import type { Ceph, Pool, Vdev } from '#my-cluster/inventory.ts';
import type { RiskCode } from '#my-cluster/risks/codes.ts';
import { type Facts, nodesOf, poolOf, vdevOf } from '../risks/support.ts';
import { planOf } from './plans.ts';

describe('a ZFS pool', () => {
  const fix = (code: RiskCode, pool: Partial<Pool>) =>
    planOf(code, { pools: [poolOf(pool)] }, { node: 'a', name: 'tank' });
  const BROKEN: Partial<Pool> = { state: 'DEGRADED', vdevs: [vdevOf('data', 'sda', 'sdb!')] };
  const SPARED: Vdev = {
    class: 'data',
    type: 'mirror',
    disks: [{ name: 'sda' }, { name: 'sdx', replaces: 'sdb' }],
  };
  const STATUS = "a# zpool status -v 'tank'";
  const newDisk = (disk: string) => `'/dev/disk/by-id/<NEW-DISK-FOR-${disk}>'`;
  const cached = (kind: 'cache' | 'spare') => ({ vdevs: [vdevOf(kind, 'sdc!')] });

  it.each<[RiskCode, Partial<Pool>, string[]]>([
    ['failedDisk', BROKEN, [`[newDisk] a# zpool replace 'tank' 'sdb' ${newDisk('sdb')}`]],
    [
      'failedAuxiliary',
      cached('cache'),
      ["[newDisk] a# zpool remove 'tank' 'sdc'", `a# zpool add 'tank' cache ${newDisk('sdc')}`],
    ],
    [
      'failedAuxiliary',
      cached('spare'),
      ["[newDisk] a# zpool remove 'tank' 'sdc'", `a# zpool add 'tank' spare ${newDisk('sdc')}`],
    ],
    ['failedDisk', { ...BROKEN, assumed: 'copy' }, []],
    ['spareInUse', { state: 'DEGRADED', vdevs: [SPARED] }, ["a# zpool detach 'tank' 'sdb'"]],
    ['poolDown', { ...BROKEN, state: 'SUSPENDED' }, [STATUS, "[reconnected] a# zpool clear 'tank'"]],
    ['resilvering', { state: 'DEGRADED', isResilvering: true }, ["a# zpool wait -t resilver 'tank'"]],
  ])('is healthy after the fix for %s (%#)', (code, pool, steps) => {
    const plan = fix(code, pool);
    expect(plan).toMatchObject({ steps, notes: [] });
    expect(plan.pools.map(({ state, isResilvering }) => state ?? isResilvering)).toEqual([undefined]);
  });

  it('keeps its failed disk after a resilver', () => {
    expect(fix('resilvering', { ...BROKEN, isResilvering: true }).pools).toMatchObject([
      { ...BROKEN, isResilvering: undefined },
    ]);
  });

  it('is cleared and scrubbed only while no disk has failed and no resilver runs', () => {
    expect(fix('diskErrors', { hasErrors: true })).toMatchObject({
      steps: [STATUS, "[diskChecked] a# zpool clear 'tank'", "a# zpool scrub 'tank'"],
      pools: [{ hasErrors: undefined }],
    });
    expect(fix('diskErrors', BROKEN).steps).toEqual([STATUS]);
    expect(fix('diskErrors', { isResilvering: true }).steps).toEqual([STATUS]);
  });

  it('is inspected on its own node only', () => {
    const pools = [poolOf(), poolOf({ node: 'b' }), poolOf({ name: 'rpool' })];
    expect(
      planOf('unhealthyPool', { pools }, { node: 'a', name: 'tank' }, { node: 'c', name: 'x' }).steps,
    ).toEqual([STATUS]);
    expect(fix('fullPool', { isNodeAssumed: true }).steps).toEqual([
      "<NODE-OF-tank># zfs list -r -o space,reservation 'tank'",
    ]);
  });

  it('gets a mirror for each vital single disk', () => {
    const vdevs = [vdevOf('data', 'sda', 'sdb'), vdevOf('special', 'sdc'), vdevOf('log', 'sdd')];
    expect(fix('loneDisk', { vdevs })).toMatchObject({
      steps: [`[newDisk] a# zpool attach 'tank' 'sdc' ${newDisk('sdc')}`],
      pools: [{ vdevs: [vdevs[0], { type: 'mirror', disks: [{ name: 'sdc' }, {}] }, vdevs[2]] }],
    });
  });

  it.each(['xvda3', 'mmcblk0p2'])('may boot from the partition %s', (name) => {
    expect(fix('noRedundancy', { vdevs: [vdevOf('data', name)] })).toMatchObject({
      steps: [],
      notes: ['bootMirror tank'],
    });
  });

  it('gets no command for a boot disk, but for the other disks of the root pool', () => {
    const log = vdevOf('log', 'sdc!');
    expect(fix('failedDisk', { isRoot: true, vdevs: [vdevOf('data', 'sda', 'sdb!'), log] })).toMatchObject({
      steps: [expect.stringContaining("replace 'tank' 'sdc'")],
      notes: ['bootDisk tank'],
    });
    expect(
      fix('failedAuxiliary', { isRoot: true, vdevs: [vdevOf('data', 'sda', 'sdb'), log] }).notes,
    ).toEqual([]);
  });
});

describe('Ceph', () => {
  type CephPool = Ceph['pools'][number];
  const POOL: CephPool = { name: 'vms', size: 3, minSize: 1, domain: 'host' };
  const VMS = { name: 'vms' };
  const osdsOn = (nodes: string, more = {}) =>
    [...nodes].map((node, id) => ({ id, node, sizeGib: 1000, ...more }));
  const withCeph = (more: Partial<Ceph>): Facts => ({
    ceph: {
      messages: [],
      monitors: [],
      osds: osdsOn('abc'),
      pools: [POOL],
      rawGib: 3000,
      usedGib: 100,
      ...more,
    },
  });

  it('restarts the stopped OSDs before it marks any in', () => {
    const osds = [
      { id: 0, node: 'a' },
      { id: 1, node: 'b', isDown: true },
      { id: 2, node: 'c', isOut: true },
      { id: 3, isDown: true },
    ];
    const plan = planOf(
      'osdDown',
      withCeph({ osds, health: 'WARN', messages: ['2 osds down'], isDegraded: true }),
    );
    expect(plan.steps).toEqual([
      'b# systemctl reset-failed ceph-osd@1',
      'b# systemctl restart ceph-osd@1',
      'a# ceph osd tree',
      '[osdUp] a# ceph osd in 2',
    ]);
    expect(plan.ceph).toMatchObject({ health: 'OK', messages: [], isDegraded: undefined });
    expect(plan.ceph?.osds.filter(({ isDown, isOut }) => isDown || isOut)).toEqual([]);
  });

  it('restarts a monitor, which ends no other warning', () => {
    const facts = withCeph({
      monitors: [{ node: 'b', isDown: true }],
      health: 'WARN',
      messages: ['1/3 mons down', 'clock skew'],
    });
    const plan = planOf('monitorDown', facts, { node: 'b' });
    expect(plan.steps).toEqual([
      "b# systemctl reset-failed 'ceph-mon@b'",
      "b# systemctl restart 'ceph-mon@b'",
    ]);
    expect(plan.ceph).toMatchObject({ health: 'WARN', messages: ['clock skew'] });
    expect(plan.ceph?.monitors).toEqual([{ node: 'b' }]);
    expect(planOf('monitorDown', withCeph({})).ceph?.health).toBeUndefined();
  });

  it('shows the details of other warnings', () => {
    expect(planOf('cephHealth', withCeph({})).steps).toEqual(['a# ceph health detail']);
  });

  it('gets three monitors, preferably on nodes with an OSD, or no further one', () => {
    const facts = withCeph({ monitors: [{ node: 'a' }, { node: 'b' }], osds: osdsOn('abd') });
    expect(planOf('cephMonitors', { ...facts, nodes: nodesOf({}, {}, {}, {}) })).toMatchObject({
      steps: ['[monitorsUp] d# pveceph mon create'],
      ceph: { monitors: [{ node: 'a' }, { node: 'b' }, { node: 'd' }] },
    });
    const one = withCeph({ monitors: [{ node: 'a' }] });
    expect(planOf('cephMonitors', one).steps).toHaveLength(2);
    expect(planOf('cephMonitors', { ...one, nodes: nodesOf({}, {}) }).steps).toEqual([]);
  });

  it.each<[string, Partial<Ceph>, boolean]>([
    ['OSDs on three nodes', {}, true],
    ['OSDs on two nodes', { osds: osdsOn('aab') }, false],
    ['OSDs on unknown nodes', { osds: [{ id: 0 }] }, true],
    ['one OSD on an unknown node', { osds: [{ id: 9 }, ...osdsOn('ab')] }, false],
    ['OSDs of any class', { osds: osdsOn('abc', { class: 'hdd' }) }, true],
    ['OSDs of an unknown class', { pools: [{ ...POOL, class: 'ssd' }] }, true],
    [
      'OSDs of another class',
      { pools: [{ ...POOL, class: 'ssd' }], osds: osdsOn('abc', { class: 'hdd' }) },
      false,
    ],
    ['erasure coding', { pools: [{ ...POOL, isErasure: true }] }, false],
    ['another name', { pools: [{ ...POOL, name: 'other' }] }, false],
  ])('decides on min_size 2 for a pool with %s', (_, ceph, isRaised) => {
    expect(planOf('cephMinSize', withCeph(ceph), VMS)).toMatchObject({
      steps: isRaised ? ["[cephClean] a# ceph osd pool set 'vms' min_size 2"] : [],
      ceph: { pools: [{ minSize: isRaised ? 2 : 1 }] },
    });
  });

  it('changes only the replicated pools that the risk names', () => {
    const small: CephPool = { ...POOL, size: 2, domain: 'osd' };
    const others = [
      { ...small, name: 'other' },
      { ...small, name: 'ec', isErasure: true },
    ];
    const facts = withCeph({ pools: [small, ...others] });
    expect(planOf('cephSize', facts, VMS, { name: 'ec' }).ceph?.pools).toMatchObject([
      { size: 3 },
      ...others,
    ]);
    expect(planOf('cephDomain', facts, VMS, { name: 'ec' })).toMatchObject({
      steps: [
        "[cephClean,oneRoot] a# ceph osd crush rule create-replicated 'by-host' default host",
        "a# ceph osd pool set 'vms' crush_rule 'by-host'",
      ],
      ceph: { pools: [{ domain: 'host' }, ...others] },
    });
  });

  const SSD: CephPool = { ...POOL, class: 'ssd' };
  const TWO_CLASSES = [...osdsOn('abc', { class: 'ssd' }), ...osdsOn('abc', { class: 'hdd', sizeGib: 10 })];

  it.each<[string, Partial<Ceph>, string?]>([
    ['no capacity', { rawGib: undefined }, 'cephRoomUnknown'],
    ['no OSDs', { osds: [] }, 'cephRoomUnknown'],
    ['an OSD on an unknown node', { osds: [...osdsOn('abc'), { id: 9, sizeGib: 1 }] }, 'cephRoomUnknown'],
    [
      'another pool on racks',
      { pools: [POOL, { ...POOL, name: 'other', domain: 'other' }] },
      'cephRoomUnknown',
    ],
    ['a node whose OSD is out', { osds: [...osdsOn('ab'), ...osdsOn('c', { isOut: true })] }, 'cephHosts'],
    ['more copies than nodes', { pools: [{ ...POOL, size: 4 }] }, 'cephHosts'],
    ['a stopped OSD', { osds: [...osdsOn('ab'), ...osdsOn('c', { isDown: true })] }, 'cephUnhealthy'],
    ['inactive placement groups', { isInactive: true }, 'cephUnhealthy'],
    ['an error', { health: 'ERR' }, 'cephUnhealthy'],
    ['nobackfill', { flags: ['noout', 'nobackfill'] }, 'cephUnhealthy'],
    ['norecover', { flags: ['norecover'] }, 'cephUnhealthy'],
    ['norebalance', { flags: ['norebalance'] }, 'cephUnhealthy'],
    ['noout', { flags: ['noout'], health: 'WARN' }],
    [
      'a small class that the pool does not use',
      { osds: TWO_CLASSES, pools: [SSD, { ...POOL, name: 'x', class: 'hdd' }] },
    ],
    [
      'a small class that it shares',
      { osds: TWO_CLASSES, pools: [POOL, { ...POOL, name: 'x', class: 'hdd' }] },
      'cephNoRoom',
    ],
    [
      'a pool on all classes that grows',
      { osds: TWO_CLASSES, usedGib: 900, pools: [SSD, { ...POOL, name: 'x', size: 1 }] },
      'cephNoRoom',
    ],
    ['a pool of a class without OSDs', { pools: [POOL, { ...SSD, name: 'x' }] }],
    ['three copies on four nodes at 79 %', { osds: osdsOn('abcd'), rawGib: 4000, usedGib: 3160 }],
    [
      'four copies at 79 %',
      { osds: osdsOn('abcd'), rawGib: 4000, usedGib: 3160, pools: [{ ...POOL, size: 4 }] },
    ],
    [
      'four copies at 80 %',
      { osds: osdsOn('abcd'), rawGib: 4000, usedGib: 3200, pools: [{ ...POOL, size: 4 }] },
      'cephNoRoom',
    ],
  ])('decides whether to move data with %s', (_, ceph, reason) => {
    expect(planOf('cephDomain', withCeph(ceph), VMS).notes).toEqual(reason ? [`${reason} vms`] : []);
  });

  it('moves no data unless its state was read completely', () => {
    expect(planOf('cephDomain', { ...withCeph({}), read: [] }, VMS).notes).toEqual(['cephRoomUnknown vms']);
  });
});
