import { expect, it } from 'vitest';
import type { Guest, Storage } from '#my-cluster/inventory.ts';
import { currentStateFindings } from '#my-cluster/risks/present.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import {
  type Case,
  clusterWith,
  type Facts,
  guestOf,
  linesOf,
  nodesOf,
  poolOf,
  replicaOn,
  rowOf,
  ruleOf,
  withGuest,
} from './support.ts';

const findingsOf = (facts: Facts) => linesOf(currentStateFindings(clusterWith(facts)));
const NAS: Storage = { id: 'nas', kind: 'external', type: 'nfs', server: '10.0.0.50' };
const FROZEN = withGuest({ haState: 'freeze' });
const LRM_STOPPED = { nodes: nodesOf({}, { lrm: 'stopped' }, {}) };

it.each<Case>([
  ['a sound guest', withGuest({ haState: 'started' }), []],
  ['disarmed HA', { haFault: 'disarmed' }, ['critical haDisarmed']],
  ['HA without a master', { haFault: 'noMaster' }, ['critical haNoMaster']],
  ['HA in an unknown state', { haFault: 'unknown' }, []],
  ['a guest in error', withGuest({ haState: 'error' }), ['critical haError 100']],
  ['a guest in recovery', withGuest({ haState: 'recovery' }), ['critical haRecovery 100']],
  ['a queued guest', withGuest({ haState: 'queued' }), ['warning haQueued 100']],
  ['a frozen guest', FROZEN, ['warning haFrozen 100']],
  ['a guest frozen by disarming', { ...FROZEN, haFault: 'disarmed' }, ['critical haDisarmed']],
  [
    'a guest frozen by its LRM',
    { ...LRM_STOPPED, ...withGuest({ haState: 'freeze', node: 'b' }) },
    ['critical lrmStopped b', 'critical lrmStopped 100 b'],
  ],
  [
    'a frozen guest on an offline node',
    { ...FROZEN, nodes: nodesOf({ lrm: 'stopped', isOffline: true }, {}, {}) },
    ['critical missingVotes a', 'warning haFrozen 100'],
  ],
  [
    'a stopped LRM without HA guests',
    { ...LRM_STOPPED, ...withGuest({ isHa: false }) },
    ['note lrmStopped b'],
  ],
  [
    'a stopped LRM with one HA guest',
    { ...LRM_STOPPED, guests: [guestOf(100), guestOf(101, { isHa: false })] },
    ['critical lrmStopped b'],
  ],
  ['maintenance mode', { nodes: nodesOf({ lrm: 'maintenance' }, {}, {}) }, ['warning maintenance a']],
  ['a crashed VM', withGuest({ halted: 'io-error' }), ['critical guestHalted 100 io-error']],
  ['a paused VM', withGuest({ halted: 'paused' }), ['warning guestPaused 100 paused']],
  ['a job of unknown state', withGuest({ replicas: [replicaOn('b', { state: undefined })] }), []],
  [
    'a disabled job',
    withGuest({ replicas: [replicaOn('b', { state: 'disabled' })] }),
    ['critical replicaDisabled 100 b'],
  ],
  [
    'a failing job',
    withGuest({ replicas: [replicaOn('b', { state: 'failing' })] }),
    ['critical replicaFailing 100 b'],
  ],
  [
    'an overdue job',
    withGuest({ replicas: [replicaOn('b', { state: 'overdue' })] }),
    ['critical replicaOverdue 100 b'],
  ],
  [
    'a new job',
    withGuest({ replicas: [replicaOn('b', { state: 'neverRun' })] }),
    ['warning replicaNeverRun 100 b'],
  ],
  [
    'an inactive storage, by whether a guest needs it there',
    { ...withGuest(), storages: [{ ...NAS, inactiveOn: ['a', 'b'] }] },
    ['critical inactiveStorage a nas', 'warning inactiveStorage b nas'],
  ],
  ['a disabled storage', { storages: [{ ...NAS, inactiveOn: ['a'], isDisabled: true }] }, []],
  [
    'a storage that a guest serves',
    { ...withGuest(), storages: [{ ...NAS, serverNode: 'b', serverGuest: 200 }] },
    ['warning servedStorage 100 b nas'],
  ],
  [
    'Ceph, the network, pools and fill levels together',
    {
      pools: [poolOf({ hasErrors: true, usedPercent: 80 })],
      nodes: nodesOf({ deadLinks: [0] }, {}, {}),
      ceph: { health: 'WARN', messages: [], monitors: [], osds: [], pools: [] },
    },
    [
      'warning diskErrors a tank',
      'warning cephHealth',
      'warning linkDown a Link 0',
      'warning fullPool a tank',
    ],
  ],
])('rates %s', (_, facts, expected) => {
  expect(findingsOf(facts)).toEqual(expected);
});

it.each<[string, Partial<Storage>, boolean]>([
  ['another server', { server: '10.0.0.60' }, false],
  ['an unnamed server', {}, false],
  ['a server whose name only starts like localhost', { server: 'localhost2' }, false],
  ['the server of its disks', { server: NAS.server }, true],
  ['a directory', { kind: 'local' }, true],
  ['a ZFS pool', { kind: 'zfs' }, true],
  ['the cluster’s Ceph', { kind: 'ceph' }, true],
  ['another node', { serverNode: 'b' }, true],
  ['localhost', { server: 'localhost' }, true],
  ['127.0.0.1', { server: '127.0.0.1' }, true],
  ['::1', { server: '::1' }, true],
])('rates a backup on %s', (_, target, isUnsafe) => {
  const storages: Storage[] = [
    NAS,
    { id: 'san', kind: 'external', type: 'lvm' },
    { id: 'saved', kind: 'external', type: 'pbs', ...target },
  ];
  expect(findingsOf({ storages, ...withGuest({ storages: ['nas', 'san'], backups: ['saved'] }) })).toEqual(
    isUnsafe ? ['warning localBackup 100 saved'] : [],
  );
});

const EXCLUDED = [{ key: 'scsi0', isSystem: true }, { key: 'scsi1' }];

it.each<[string, Partial<Guest>, string[]]>([
  ['no job', { backups: [], unsavedDisks: EXCLUDED }, ['warning noBackup 100']],
  ['one safe target of two', { backups: ['local', 'elsewhere'] }, []],
  [
    'excluded disks',
    { backups: ['pbs'], unsavedDisks: EXCLUDED },
    ['warning unsavedDisk 100 scsi0', 'note unsavedDisk 100 scsi1'],
  ],
  ['a job that misses a failover target', { unsavedOn: ['c'] }, ['warning boundBackup 100 c']],
  ['such a job, but no HA', { unsavedOn: ['c'], isHa: false }, []],
  ['such a job, but a rule that prefers another node', { unsavedOn: ['c'], rule: ruleOf({ b: 1 }) }, []],
])('rates the backups of a guest with %s', (_, guest, expected) => {
  expect(findingsOf(withGuest(guest))).toEqual(expected);
});

it('rates a backup on the storage of the disks, even if its server is unknown', () => {
  const facts = { storages: [{ ...NAS, server: undefined }], ...withGuest({ backups: ['nas'] }) };
  expect(findingsOf(facts)).toEqual(['warning localBackup 100 nas']);
});

it('lists risks by severity and then by kind, each as severe as its worst finding', () => {
  const cluster = clusterWith({
    nodes: nodesOf(
      { rootUsedPercent: 80, deadLinks: [0] },
      { rootUsedPercent: 99 },
      { lrm: 'maintenance' },
      {},
    ),
    ...withGuest({ backups: [] }),
  });
  expect(risksOf(cluster).map(({ severity, code, rows }) => [severity, code, ...rows].join(' '))).toEqual([
    'critical fullPool',
    'warning maintenance',
    'warning linkDown',
    'warning noBackup',
    'note evenVotes',
  ]);
});

it('lists the more urgent kind first, whichever was found first', () => {
  const facts = {
    nodes: nodesOf({}, {}),
    ...withGuest({ haState: 'error' }),
    pools: [poolOf({ state: 'FAULTED' })],
  };
  expect(risksOf(clusterWith(facts)).map(({ code }) => code)).toEqual([
    'haError',
    'unhealthyPool',
    'twoVotes',
  ]);
});

it('calls no risk critical that rests on assumptions alone', () => {
  const guessed = rowOf({ id: 'guessed', isAssumed: true }, { quorum: 'lost' });
  const seen = rowOf({ id: 'seen' }, { quorum: 'lost' });
  expect(risksOf(clusterWith(), [guessed])).toMatchObject([{ severity: 'warning', isAssumed: true }]);
  expect(risksOf(clusterWith(), [seen, guessed])).toMatchObject([
    { severity: 'critical', isAssumed: false, rows: ['seen', 'guessed'], findings: [{ node: 'a' }] },
  ]);
  const fourWithoutDevice = {
    nodes: nodesOf({}, {}, {}, {}),
    hasQdevice: true,
    assumed: { hasQdevice: false },
  };
  expect(risksOf(clusterWith(fourWithoutDevice))).toMatchObject([{ severity: 'note', isAssumed: true }]);
});
