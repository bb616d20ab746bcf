import { expect, it } from 'vitest';
import type { Storage } from '#my-cluster/inventory.ts';
import { fillLevelFindings } from '#my-cluster/risks/fill-levels.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import {
  type Case,
  clusterWith,
  type Facts,
  guestOf,
  linesOf,
  nodesOf,
  poolOf,
  withGuest,
} from './support.ts';

const findingsOf = (facts: Facts) => linesOf(fillLevelFindings(clusterWith(facts).inventory));

function storageAt(usedPercent: number, more: Partial<Storage> = {}): Facts {
  const usage = [{ node: 'a', totalMib: 100, freeMib: 100 - usedPercent, usedPercent }];
  return { storages: [{ id: 'big', kind: 'external', type: 'nfs', usage, ...more }] };
}

const cephAt = (usedGib: number): Facts => ({
  ceph: { messages: [], monitors: [], osds: [], pools: [], rawGib: 1000, usedGib },
});

it.each<Case>([
  ['a pool at 79 %', { pools: [poolOf({ usedPercent: 79 })] }, []],
  ['a pool at 80 %', { pools: [poolOf({ usedPercent: 80 })] }, ['warning fullPool a tank']],
  ['a pool at 94 %', { pools: [poolOf({ usedPercent: 94 })] }, ['warning fullPool a tank']],
  ['a pool at 95 %', { pools: [poolOf({ usedPercent: 95 })] }, ['critical fullPool a tank']],
  ['a root disk', { nodes: nodesOf({ rootUsedPercent: 95 }) }, ['critical fullPool a rootfs']],
  ['a container at 80 %', withGuest({ rootUsedPercent: 80 }), ['note fullPool 100']],
  ['a container at 95 %', withGuest({ rootUsedPercent: 95 }), ['warning fullPool 100']],
  ['Ceph at 79.9 %', cephAt(799), []],
  ['Ceph at 80 %', cephAt(800), ['warning fullPool Ceph']],
  ['thick LVM at 80 %', storageAt(80, { kind: 'local', type: 'lvm' }), ['warning fullPool a big']],
  ['thick LVM at 100 %', storageAt(100, { kind: 'local', type: 'lvm' }), ['warning fullPool a big']],
  ['thin LVM', storageAt(95, { kind: 'local', type: 'lvmthin' }), ['critical fullPool a big']],
  ['a Ceph storage, which belongs to no node', storageAt(95, { kind: 'ceph' }), ['critical fullPool big']],
  ['RAM at 97.9 %', { nodes: nodesOf({ memoryMib: 1000, usedMemoryMib: 979 }) }, []],
  ['RAM at 98 %', { nodes: nodesOf({ memoryMib: 1000, usedMemoryMib: 980 }) }, ['warning fullMemory a']],
  ['RAM of size zero', { nodes: nodesOf({ memoryMib: 0 }) }, []],
])('rates %s', (_, facts, expected) => {
  expect(findingsOf(facts)).toEqual(expected);
});

it.each<[string, Facts, string]>([
  ['nothing writes to it', withGuest({ backups: [] }), 'warning'],
  ['it holds a disk', withGuest({ storages: ['big'], backups: [] }), 'critical'],
  ['it receives backups', withGuest({ backups: ['big'] }), 'critical'],
  ['the backup jobs are unknown', withGuest(), 'critical'],
  [
    'one configuration is unread',
    { guests: [guestOf(100, { backups: [] }), guestOf(101, { backups: [], isConfigRead: false })] },
    'critical',
  ],
  ['no guest is known', {}, 'critical'],
])('rates a full external storage if %s', (_, facts, severity) => {
  expect(findingsOf({ ...storageAt(95), ...facts })).toEqual([`${severity} fullPool big`]);
});

it('never takes a local storage as unused, because the system shares its space', () => {
  const facts = { ...storageAt(95, { kind: 'local', type: 'dir' }), ...withGuest({ backups: [] }) };
  expect(findingsOf(facts)).toEqual(['critical fullPool a big']);
});

it.each([
  [85, 97],
  [97, 85],
])('shows the higher level of a pool at %i and its storage at %i percent', (pool, storage) => {
  const facts = {
    pools: [poolOf({ usedPercent: pool })],
    ...storageAt(storage, { id: 'tank', kind: 'zfs' }),
  };
  expect(risksOf(clusterWith(facts))).toMatchObject([
    { severity: 'critical', findings: [{ usedPercent: 97 }] },
  ]);
});

it('shows Ceph as at most 100 % full', () => {
  expect(fillLevelFindings(clusterWith(cephAt(1010)).inventory)).toMatchObject([{ usedPercent: 100 }]);
});
