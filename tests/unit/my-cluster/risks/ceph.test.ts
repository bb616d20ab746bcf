import { describe, expect, it } from 'vitest';
import type { Ceph } from '#my-cluster/inventory.ts';
import type { Failure } from '#my-cluster/report/types.ts';
import { cephFindings, cephStopCauses } from '#my-cluster/risks/ceph.ts';
import { clusterWith, linesOf, rowOf } from './support.ts';

type Osd = Ceph['osds'][number];
type CephPool = Ceph['pools'][number];

const POOL: CephPool = { name: 'vms', size: 3, minSize: 2, domain: 'host' };
const monitorsOn = (nodes: string) => [...nodes].map((node) => ({ node }));
/** One OSD of 1000 GiB for each letter, on the node of that name. */
const osdsOn = (nodes: string): Osd[] => [...nodes].map((node, id) => ({ id, node, sizeGib: 1000 }));
const withCeph = (more: Partial<Ceph>) =>
  clusterWith({
    ceph: {
      health: 'OK',
      messages: [],
      monitors: monitorsOn('abc'),
      osds: osdsOn('abc'),
      pools: [POOL],
      ...more,
    },
  });
const OSD_DOWN: Partial<Ceph> = { health: 'WARN', osds: [{ id: 1, node: 'b', isDown: true }] };
const MONITOR_DOWN: Partial<Ceph> = {
  health: 'WARN',
  monitors: [{ node: 'a' }, { node: 'b', isDown: true }, { node: 'c' }],
};

it.each<[string, Partial<Ceph>, string[]]>([
  ['is sound', {}, []],
  ['has an OSD that is out', { osds: [{ id: 1, node: 'b', isOut: true }] }, ['warning osdDown b osd.1']],
  ['only counts its stopped OSDs', { osds: [{ id: 0, isDown: true }] }, ['critical osdDown']],
  [
    'warns about a stopped OSD',
    {
      ...OSD_DOWN,
      messages: ['1 osds down', '1 host (1 osds) down', 'Degraded data', '3 pgs undersized', 'OSD_DOWN'],
    },
    ['critical osdDown b osd.1'],
  ],
  [
    'warns about a stopped monitor',
    { ...MONITOR_DOWN, messages: ['1/3 mons down', 'MON_DOWN'] },
    ['critical monitorDown b'],
  ],
  [
    'has a second warning',
    { ...OSD_DOWN, messages: ['1 osds down', 'clock skew detected'] },
    ['critical osdDown b osd.1', 'warning cephHealth'],
  ],
  [
    'warns about a monitor while an OSD is down',
    { ...OSD_DOWN, messages: ['1/3 mons down'] },
    ['critical osdDown b osd.1', 'warning cephHealth'],
  ],
  [
    'warns about two stopped daemons',
    { ...OSD_DOWN, ...MONITOR_DOWN, messages: ['1 osds down', '1/3 mons down'] },
    ['critical osdDown b osd.1', 'critical monitorDown b'],
  ],
  ['warns without a reason', { health: 'WARN' }, ['warning cephHealth']],
  ['is degraded', { isDegraded: true }, ['warning cephHealth']],
  ['lacks an unnamed monitor', { lacksMonitor: true }, ['critical monitorDown']],
  ['reports an error', { health: 'ERR' }, ['critical cephHealth']],
  ['has inactive placement groups', { isInactive: true }, ['critical cephHealth']],
  ['keeps one copy', { pools: [{ ...POOL, size: 1, minSize: 1 }] }, ['critical cephSize vms']],
  [
    'keeps two copies',
    { pools: [{ ...POOL, size: 2, minSize: 1 }] },
    ['warning cephSize vms', 'warning cephMinSize vms'],
  ],
  ['needs all its copies', { pools: [{ ...POOL, minSize: 3 }] }, ['warning cephStops vms']],
  ['has OSDs on two nodes', { osdHostsMax: 2 }, ['warning cephStops vms']],
  ['writes with one of three copies', { pools: [{ ...POOL, minSize: 1 }] }, ['warning cephMinSize vms']],
])('Ceph that %s', (_, facts, expected) => {
  expect(linesOf(cephFindings(withCeph(facts)))).toEqual(expected);
});

describe('the room for a recovery, which stops at 90 %,', () => {
  const tight = (osds: Osd[], usedGib: number, more: Partial<Ceph> = {}) =>
    linesOf(cephFindings(withCeph({ osds, usedGib, rawGib: osds.length * 1000, ...more })))
      .filter((line) => line.startsWith('note cephReserve'))
      .map((line) => line.split(' ').at(-1));

  it('must take a whole node if there are more nodes than copies', () => {
    expect(tight(osdsOn('abcd'), 2699)).toEqual([]);
    expect(tight(osdsOn('abcd'), 2700)).toEqual(['a', 'b', 'c', 'd']);
    expect(tight(osdsOn('aabcd'), 2700)).toEqual(['a']);
  });

  it('must take an OSD on its own node if there are as many nodes as copies', () => {
    expect(tight(osdsOn('aabbbccc'), 2699)).toEqual([]);
    expect(tight(osdsOn('aabbbccc'), 2700)).toEqual(['osd.0', 'osd.1']);
    expect(tight(osdsOn('abc'), 2900)).toEqual([]);
  });

  it('is not needed for the only OSD of its class on a node', () => {
    const osds = osdsOn('aaabc').map((osd) => ({ ...osd, class: osd.id === 2 ? 'hdd' : 'ssd' }));
    const large = osds.map((osd) => ({ ...osd, sizeGib: osd.node === 'a' ? 1000 : 3000 }));
    expect(tight(large, 4900, { pools: [POOL, { ...POOL, class: 'ssd' }] })).toEqual(['osd.0', 'osd.1']);
    expect(tight(large, 4900)).toEqual(['osd.0', 'osd.1', 'osd.2']);
  });

  it('leaves out an OSD that is out', () => {
    const osds = [...osdsOn('abcd'), { id: 4, node: 'e', sizeGib: 1000, isOut: true }];
    expect(tight(osds, 2700, { rawGib: 4000 })).toEqual(['a', 'b', 'c', 'd']);
  });

  it.each<[string, Partial<Ceph>]>([
    ['the capacity', { rawGib: undefined }],
    ['pools', { pools: [] }],
    ['the node of an OSD', { osds: [...osdsOn('abcd'), { id: 9, sizeGib: 1 }] }],
    ['the host as the domain of every pool', { pools: [POOL, { ...POOL, domain: 'osd' }] }],
    ['one rule for all pools', { pools: [POOL, { ...POOL, size: 4 }] }],
  ])('is not judged without %s', (_, more) => {
    expect(tight(osdsOn('aabbccdd'), 7900, more)).toEqual([]);
  });
});

it.each<[string, Partial<Ceph>, Failure['kind'], string]>([
  ['no known cause', {}, 'node', 'cephStops a'],
  ['an OSD that is out already', { osds: [{ id: 1, node: 'b', isOut: true }] }, 'node', 'osdDown b osd.1'],
  [
    'two copies',
    {
      pools: [
        { ...POOL, name: 'other' },
        { ...POOL, size: 2 },
      ],
    },
    'osd',
    'cephSize vms',
  ],
  ['copies on one node', { pools: [{ ...POOL, domain: 'osd' }] }, 'node', 'cephDomain vms'],
  ['one of two monitors', { monitors: monitorsOn('ab') }, 'node', 'cephMonitors a'],
  ['two monitors elsewhere', { monitors: monitorsOn('bc'), pools: [] }, 'node', 'cephStops a'],
  ['one OSD, whatever the monitors', { monitors: monitorsOn('ab') }, 'osd', 'cephStops a'],
])('explains a pool that stops with %s', (_, facts, kind, expected) => {
  expect(linesOf(cephStopCauses(withCeph(facts), rowOf({ kind }), 'vms'))).toEqual([`critical ${expected}`]);
});
