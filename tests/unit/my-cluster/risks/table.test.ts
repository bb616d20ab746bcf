import { describe, expect, it } from 'vitest';
import type { Guest, LocalResource } from '#my-cluster/inventory.ts';
import type { Doubt, DownReason, Outcome, Row, StorageImpact } from '#my-cluster/report/types.ts';
import { rowFindings } from '#my-cluster/risks/table.ts';
import {
  clusterWith,
  type Facts,
  linesOf,
  nodesOf,
  poolOf,
  replicaOn,
  rowOf,
  ruleOf,
  uplinkOf,
  vdevOf,
  withGuest,
} from './support.ts';

const findingsOf = (facts: Facts, row: Row) =>
  linesOf(rowFindings(clusterWith({ ...withGuest(), ...facts }), row));
const down = (reason: DownReason, more: Partial<Extract<Outcome, { kind: 'down' }>> = {}): Outcome => ({
  kind: 'down',
  reason,
  ...more,
});
const unsure = (doubt: Doubt): Outcome => ({ kind: 'unknown', doubt, node: 'b' });
const back = (more: Partial<Extract<Outcome, { kind: 'back' }>> = {}): Outcome => ({
  kind: 'back',
  node: 'b',
  downtimeS: 180,
  ...more,
});
const onZfs = (more: Partial<Guest> = {}) => withGuest({ storages: ['zfs'], ...more });
const USB: LocalResource = { kind: 'usb', key: 'usb0', value: '1-2' };
const ONLY_ON_B = onZfs({ replicas: [replicaOn('b')] });
const STALE = onZfs({ replicas: [replicaOn('b', { state: 'failing' })] });
const PINNED = { rule: ruleOf({ a: 0 }, true) };
const AFFINITIES = [
  { id: 'apart', isApart: true, guests: [100, 101] },
  { id: 'together', isApart: false, guests: [100, 102] },
  { id: 'others', isApart: true, guests: [101, 102] },
];
const SERVED: Facts = { storages: [{ id: 'nas', kind: 'external', type: 'nfs', serverNode: 'b' }] };

type OutcomeCase = [string, Facts, Outcome, string[]];

describe('the reason for a guest’s outage', () => {
  it.each<OutcomeCase>([
    ['no HA', {}, down('notHa'), ['warning notHa 100']],
    ['no second node', { nodes: nodesOf({}) }, down('notHa'), ['critical singleNode a']],
    ['no node left', {}, down('noNode'), ['warning noNode 100']],
    ['no quorum', { missingVotes: 1 }, down('noQuorum'), ['critical missingVotes']],
    [
      'a local disk',
      withGuest({ storages: ['nas', 'local'] }),
      down('noDisk'),
      ['warning localStorage 100 local'],
    ],
    ['no replica', onZfs({ storages: ['nas', 'zfs'] }), down('noDisk'), ['warning noReplica 100']],
    [
      'a guessed storage',
      onZfs({ isStorageAssumed: true }),
      down('noDisk'),
      ['warning noReplica 100 (assumed)'],
    ],
    ['a replica elsewhere', ONLY_ON_B, down('noDisk', { node: 'c' }), ['warning partialReplica 100 c']],
    ['a failing replica', STALE, down('noDisk', { node: 'b' }), ['critical replicaFailing 100 b']],
    ['a disk, for no known cause', {}, down('noDisk'), ['warning outage 100 a']],
    ['a storage', {}, down('noStorage', { node: 'b', storage: 'nas' }), ['warning missingStorage 100 b nas']],
    ['a bridge', {}, down('noBridge', { node: 'b', bridge: 'vmbr1' }), ['warning missingBridge 100 b vmbr1']],
    ['the RAM of a VM', {}, down('noMemory', { node: 'b' }), ['warning memory 100 b']],
    ['a container’s limit', withGuest({ type: 'ct' }), down('noMemory'), ['note memory 100 (assumed)']],
    [
      'a container’s use',
      withGuest({ type: 'ct', usedMemoryMib: 900 }),
      down('noMemory'),
      ['warning memory 100'],
    ],
    ['CPUs', {}, down('noCpu', { node: 'b' }), ['warning cpu 100 b']],
    [
      'a strict rule',
      { ...withGuest(PINNED), affinities: AFFINITIES },
      down('rule'),
      ['warning rule 100 pin'],
    ],
    [
      'a rule with other nodes',
      withGuest({ rule: ruleOf({ b: 0 }, true) }),
      down('rule'),
      ['warning rule 100 pin'],
    ],
    [
      'a rule that keeps guests apart',
      { ...withGuest({ rule: ruleOf({ b: 0 }, true) }), affinities: AFFINITIES },
      down('rule'),
      ['warning rule 100 apart'],
    ],
    ['a device', {}, down('tie', { tie: USB }), ['warning usbDevice 100 usb0']],
    ['disarmed HA', { haFault: 'disarmed' }, down('haOff'), ['critical haDisarmed']],
    ['its HA state', withGuest({ haState: 'freeze' }), down('haState'), ['warning haFrozen 100']],
    ['a stopped LRM', {}, down('noLrm', { node: 'b' }), ['critical lrmStopped 100 b']],
    ['the clients’ cable', {}, down('unreachable', { node: 'b' }), ['note clientNetwork a']],
    [
      'a bridge that leads nowhere on the target',
      {
        ...withGuest({ bridges: ['vmbr0'] }),
        nodes: nodesOf(
          { bridges: ['vmbr0'], uplinks: [uplinkOf('eno1', { bridges: ['vmbr0'] })] },
          { bridges: ['vmbr0'], uplinks: [] },
        ),
      },
      down('unreachable', { node: 'b', bridge: 'vmbr0' }),
      ['warning unconnectedBridge 100 b vmbr0'],
    ],
    [
      'an external storage',
      {},
      down('storage', { storage: 'nas' }),
      ['warning externalStorage 100 nas (assumed)'],
    ],
    [
      'a storage on a node',
      SERVED,
      down('storage', { storage: 'nas' }),
      ['critical servedStorage 100 b nas'],
    ],
    ['Ceph', {}, down('storage', { storage: 'rbd' }), ['critical cephStops a']],
    ['a local storage', {}, down('storage', { storage: 'local' }), ['warning outage 100 a local']],
  ])('is traced for %s', (_, facts, outcome, expected) => {
    expect(findingsOf(facts, rowOf({ kind: 'disk' }, {}, outcome))).toEqual(expected);
  });

  it.each<[LocalResource['kind'], string]>([
    ['pci', 'warning pciDevice'],
    ['device', 'warning hostDevice'],
    ['other', 'warning hostDevice'],
    ['mapping', 'note hostDevice'],
    ['path', 'warning hostPath'],
    ['iso', 'warning localIso'],
    ['snippet', 'warning localSnippet'],
    ['unreplicated', 'warning unreplicatedDisk'],
  ])('is traced for a local resource of the kind %s', (kind, expected) => {
    const facts = withGuest({ ties: [{ kind, key: 'key0', value: '' }] });
    expect(findingsOf(facts, rowOf({}, {}, down('tie')))).toEqual([`${expected} 100 key0`]);
  });

  it('is the quorum if that leaves no node', () => {
    const noNode = down('noNode');
    expect(findingsOf({}, rowOf({}, { quorum: 'lost' }, noNode))).toEqual(['critical decisiveVotes a']);
    expect(findingsOf({}, rowOf({}, { fenced: ['b'] }, noNode))).toEqual(['critical longToken']);
    expect(findingsOf({}, rowOf({}, {}, noNode))).toEqual(['warning noNode 100']);
    expect(findingsOf({}, rowOf({ kind: 'cable' }, { fenced: ['a'] }, noNode))).toContain(
      'warning noNode 100',
    );
  });
});

describe('when a guest’s node fails', () => {
  it.each<[string, Facts, string[]]>([
    ['a missing replica', onZfs(), ['warning noReplica 100']],
    ['no missing replica if the jobs are unread', { ...onZfs(), read: ['haRules'] }, []],
    [
      'a local disk even then',
      { ...withGuest({ storages: ['local'] }), read: [] },
      ['warning localStorage 100 local'],
    ],
    ['nothing about a guessed storage', onZfs({ isStorageAssumed: true }), []],
    ['a target without a replica', ONLY_ON_B, ['warning partialReplica 100 c']],
    [
      'what a target lacks, and its replica',
      { ...onZfs({ replicas: [replicaOn('b')], cpus: 8 }), nodes: nodesOf({}, {}, { cpus: 4 }) },
      ['warning cpu 100 c', 'warning partialReplica 100 c'],
    ],
    ['nothing if every target has a replica', onZfs({ replicas: [replicaOn('b'), replicaOn('c')] }), []],
    ['no target without HA', onZfs({ replicas: [replicaOn('b')], isHa: false }), []],
    [
      'an assumed target if the rules are unread',
      { ...ONLY_ON_B, read: ['replication'] },
      ['warning partialReplica 100 c (assumed)'],
    ],
    ['no target if the jobs are unread', { ...ONLY_ON_B, read: ['haRules'] }, []],
    [
      'the target of a known rule',
      { ...onZfs({ replicas: [replicaOn('b')], rule: ruleOf({ c: 1 }) }), read: ['replication'] },
      ['warning partialReplica 100 c'],
    ],
    ['a device', withGuest({ ties: [USB] }), ['warning usbDevice 100 usb0']],
    ['a lock', withGuest({ lock: 'create' }), ['warning locked 100 create']],
    ['no lock that HA removes', withGuest({ lock: 'backup' }), []],
    ['a strict rule', withGuest(PINNED), ['warning rule 100 pin']],
    ['no rule that is not strict', withGuest({ rule: ruleOf({ z: 0 }) }), []],
    ['no rule without HA', withGuest({ ...PINNED, isHa: false }), []],
    ['nothing for a guest of another node', withGuest({ ties: [USB], node: 'b' }), []],
    ['nothing on a single node', { ...onZfs(), nodes: nodesOf({}) }, []],
  ])('the further obstacles include %s', (_, facts, expected) => {
    expect(findingsOf(facts, rowOf({}, {}, down('noCpu')))).toEqual(['warning cpu 100', ...expected]);
  });

  const TIED = onZfs({ ties: [USB] });
  const lastCopy = down('noCpu', { isOnlyCopy: true });

  it.each<OutcomeCase>([
    ['pauses', TIED, { kind: 'paused', downtimeS: 20 }, []],
    ['returns', ONLY_ON_B, back(), []],
    ['returns with old data', STALE, back({ isStale: true }), ['critical replicaFailing 100 b']],
    ['returns by luck', ONLY_ON_B, back({ badTargets: ['c'] }), ['warning partialReplica 100 c']],
    ['may lack RAM', onZfs(), unsure('memory'), ['warning memory 100 b', 'warning noReplica 100']],
    [
      'may lack its device',
      onZfs(),
      { kind: 'unknown', doubt: 'tie', tie: USB },
      ['warning usbDevice 100 usb0', 'warning noReplica 100'],
    ],
    ['may get a bad target', ONLY_ON_B, unsure('target'), ['warning partialReplica 100 c']],
    [
      'is in doubt, but pinned',
      TIED,
      unsure('quorum'),
      ['warning noReplica 100', 'warning usbDevice 100 usb0'],
    ],
    ['is in doubt, and not in HA', onZfs({ ties: [USB], isHa: false }), unsure('ha'), []],
    ['is in doubt, and runs elsewhere', onZfs({ ties: [USB], node: 'b' }), unsure('quorum'), []],
    [
      'loses its only copy',
      withGuest({ backups: [] }),
      lastCopy,
      ['warning cpu 100', 'critical noBackup 100'],
    ],
    ['keeps a copy', withGuest({ backups: [] }), down('noCpu'), ['warning cpu 100']],
    [
      'loses its backup too',
      withGuest({ backups: ['local'] }),
      lastCopy,
      ['warning cpu 100', 'critical localBackup 100 local'],
    ],
    ['keeps a backup in Ceph', withGuest({ backups: ['local', 'rbd'] }), lastCopy, ['warning cpu 100']],
    [
      'loses the server of its backup',
      { ...SERVED, ...withGuest({ node: 'b', backups: ['nas'] }) },
      lastCopy,
      ['warning cpu 100', 'critical localBackup 100 nas'],
    ],
  ])('and the guest %s', (_, facts, outcome, expected) => {
    expect(findingsOf(facts, rowOf({}, {}, outcome))).toEqual(expected);
  });
});

const nas = (state: StorageImpact['state']) => ({ storages: [{ id: 'nas', nodes: ['a'], state }] });
const tank = (state: string) => ({ pools: [{ name: 'tank', state }] });
const SINGLE = [vdevOf('data', 'sda')];
const POOLS = {
  pools: [
    poolOf({ node: 'b', vdevs: SINGLE }),
    poolOf({ name: 'rpool', vdevs: SINGLE }),
    poolOf({ vdevs: SINGLE }),
  ],
};
const CABLE = { kind: 'cable', links: [0] } as const;

it.each<[string, Facts, Row, string[]]>([
  ['no effect', {}, rowOf(), []],
  ['an unknown quorum', {}, rowOf({}, { quorum: 'unknown', fenced: ['b'] }), []],
  ['a lost pool', POOLS, rowOf({ kind: 'disk' }, tank('SUSPENDED')), ['critical noRedundancy a tank']],
  [
    'a guest on it',
    POOLS,
    rowOf({ kind: 'disk' }, tank('UNAVAIL'), down('poolLost')),
    ['critical noRedundancy a tank'],
  ],
  ['a lost pool that is not listed', {}, rowOf({ kind: 'disk' }, tank('SUSPENDED')), ['warning outage a']],
  ['an online pool', POOLS, rowOf({ kind: 'disk' }, tank('ONLINE')), []],
  ['a degraded pool', POOLS, rowOf({ kind: 'disk' }, tank('DEGRADED')), []],
  ['a pool of unknown layout', POOLS, rowOf({ kind: 'disk' }, tank('UNKNOWN')), []],
  ['a stalled storage', {}, rowOf({}, nas('stalled')), ['note externalStorage nas (assumed)']],
  ['a lost storage', SERVED, rowOf({}, nas('lost')), ['note servedStorage b nas']],
  ['a paused storage', {}, rowOf({}, nas('paused')), []],
  ['a storage path that no guest needs', {}, rowOf({ kind: 'sharedSwitch' }, nas('stalled')), []],
  [
    'a guest’s storage path',
    {},
    rowOf(CABLE, nas('stalled'), down('storage')),
    ['note storageNetwork 100 nas'],
  ],
  ['the only link', { links: 1 }, rowOf(CABLE, { fenced: ['a'] }), ['warning oneLink']],
  [
    'a link that is not guessed',
    { links: 1 },
    rowOf({ ...CABLE, isAssumed: true }, { fenced: ['a'] }),
    ['warning oneLink'],
  ],
  ['links that are unknown', { links: undefined }, rowOf(CABLE, { fenced: ['a'] }), []],
  [
    'a node, whatever the links',
    { links: undefined },
    rowOf({}, { quorum: 'lost' }),
    ['critical decisiveVotes a'],
  ],
])('traces a failure with %s', (_, facts, row, expected) => {
  expect(findingsOf(facts, row)).toEqual(expected);
});
