/** The guide that solves each drill, and what its reader enters. Values use the drill's placeholders. */
import type { Follow } from '#course/how-to/schema.ts';

export interface Route extends Pick<Follow, 'guide' | 'values' | 'given'> {
  readonly drill: string;
  /** Text of the guide's example that the reader replaces by hand, in an editor. */
  readonly typed?: Readonly<Record<string, string>>;
  /** What the page asks for only in words, and what the ticket asks for beyond it. */
  readonly before?: string;
  readonly after?: string;
}

/** Node `failed` is out of the cluster or has lost a link, and `node` is healthy. */
const rejoin = (failed: string, node: string) => ({
  node: `{${node}}`,
  failed: `{${failed}}`,
  peer: `{${node}Ip}`,
  address: `{${failed}Ip}`,
  link: `{${node}Ring0}`,
  failedLink: `{${failed}Ring0}`,
  guest: '{vm}',
});
const plug = (...cables: string[]) => cables.map((cable) => `@ fault plug ${cable}`).join('\n');

const GUEST = { guest: '{vm}', job: '{vm}-0', pool: '{pool}', dataset: '{pool}', storage: '{storage}' };
const QDEVICE = {
  guide: 'replace-qdevice',
  values: { node: '{a}', witness: '{qdevice}', address: '{qdeviceIp}' },
};
const REPLICATION = {
  guide: 'repair-replication',
  values: { ...GUEST, node: '{a}', replica: '{b}', misnamed: '{pool}2' },
};
const DATA_DISK = {
  guide: 'replace-data-disk',
  values: {
    node: '{a}',
    pool: '{pool}',
    old: '{disk2}',
    oldDevice: '{disk2}',
    new: '{spareId}',
    newDevice: '{spare}',
  },
};
const DEAD_NODE = { ...GUEST, node: '{b}', replica: '{b}', failed: '{a}', address: '{aIp}' };
const START_VM = '{a}# qm start {vm}';

export const ROUTES: readonly Route[] = [
  {
    drill: 'vm-start-1',
    guide: 'start-without-quorum',
    values: { ...GUEST, node: '{a}', failed: '{b}', alsoFailed: '{b}', address: '{bIp}' },
  },
  {
    drill: 'vm-start-2',
    guide: 'rejoin-node',
    values: { ...rejoin('b', 'a'), repair: plug('{a} eno2', '{b} eno3') },
    after: START_VM,
  },
  {
    drill: 'vm-start-1',
    guide: 'node-down',
    values: { ...GUEST, ...rejoin('b', 'a'), repair: '@ fault power-on {b}' },
    given: ['can-start'],
    after: START_VM,
  },
  { drill: 'vm-start-3', guide: 'unlock-guest', values: { ...GUEST, node: '{a}' } },
  { drill: 'red-node-1', guide: 'rejoin-node', values: rejoin('c', 'a') },
  {
    drill: 'red-node-2',
    guide: 'rejoin-node',
    values: rejoin('c', 'a'),
    typed: {
      '10.10.10.12': '{cRing0}',
      '10.10.20.12': '{cRing1}',
      '10.10.10': '{ring0}',
      '10.10.20': '{ring1}',
    },
  },
  { drill: 'red-node-3', guide: 'rejoin-node', values: rejoin('c', 'a'), typed: { '192.0.2.12': '{cIp}' } },
  { drill: 'service-down-1', guide: 'start-from-replica', values: DEAD_NODE },
  { drill: 'service-down-1', guide: 'node-down', values: DEAD_NODE },
  {
    drill: 'service-down-2',
    guide: 'rejoin-node',
    values: { ...rejoin('a', 'b'), repair: plug('{a} eno1', '{a} eno2', '{a} eno3') },
  },
  {
    drill: 'service-down-2',
    guide: 'node-down',
    values: { ...GUEST, ...rejoin('a', 'b'), repair: plug('{a} eno1', '{a} eno2', '{a} eno3') },
    given: ['node-runs'],
  },
  {
    drill: 'service-down-3',
    guide: 'clear-ha-error',
    values: { ...GUEST, node: '{b}', replica: '{a}', holders: '{a}' },
    given: ['back'],
  },
  { drill: 'third-vote-1', ...QDEVICE, given: ['intact'] },
  { drill: 'third-vote-2', ...QDEVICE },
  { drill: 'third-vote-3', ...QDEVICE },
  { drill: 'third-vote-4', ...QDEVICE },
  {
    drill: 'reboot-1',
    guide: 'add-corosync-link',
    values: {
      node: '{a}',
      address: '{bRing1}',
      votes: 3,
      thirdNodeKeys: '\\u0017{cRing0}\\r\\u0005\\r    ring1_addr: {cRing1}',
    },
    typed: {
      '10.10.10.11': '{aRing0}',
      '10.10.20.11': '{aRing1}',
      '10.10.10.12': '{bRing0}',
      '10.10.20.12': '{bRing1}',
      PMX1: '{a}',
      PMX2: '{b}',
    },
  },
  {
    drill: 'reboot-3',
    guide: 'change-corosync-address',
    values: { node: '{a}', old: '{aRing1}', new: '{ring1}.{freeOctet}' },
    typed: { PMX1: '{a}', PMX2: '{b}' },
  },
  { drill: 'replication-1', ...REPLICATION },
  { drill: 'replication-1', ...REPLICATION, given: ['discard'] },
  { drill: 'replication-2', ...REPLICATION },
  { drill: 'replication-3', ...REPLICATION },
  { drill: 'replication-4', ...REPLICATION },
  { drill: 'redundancy-1', ...DATA_DISK },
  { drill: 'redundancy-2', ...DATA_DISK, given: ['reseated'], before: '@ fault plug-disk {a} {disk2}' },
  { drill: 'redundancy-2', ...DATA_DISK },
  {
    drill: 'redundancy-3',
    guide: 'grow-pool',
    values: { node: '{a}', pool: '{pool}', single: '{spare}', new: '{sdaId}' },
  },
  {
    drill: 'redundancy-4',
    guide: 'grow-pool',
    values: { node: '{a}', pool: '{pool}', single: '{spare}', new: '{sdaId}' },
  },
  {
    drill: 'redundancy-5',
    guide: 'replace-boot-disk',
    values: { node: '{a}', old: '{sdbId}-part3', healthy: '{sdaId}', new: '{spareId}', newDevice: '{spare}' },
  },
  {
    drill: 'space-1',
    guide: 'free-full-pool',
    values: {
      node: '{a}',
      pool: '{pool}',
      owner: '{pool}/archive',
      snapshot: 'before-import-cleanup',
      last: 'before-import-cleanup',
    },
    given: ['snapshot'],
  },
  {
    drill: 'space-2',
    guide: 'free-full-pool',
    values: { node: '{a}', pool: '{pool}', reserved: '{pool}/import' },
    given: ['reservation'],
  },
];

const ENTRY = 'The entry for its error message names the cure, and no guide has steps for it.';

export const WITHOUT_GUIDE: Readonly<Record<string, string>> = {
  'reboot-2': 'A cable has to be reseated. The node is in the cluster, so no guide applies.',
  'join-1': ENTRY,
  'join-2': ENTRY,
  'migration-1': ENTRY,
  'migration-2': ENTRY,
  'migration-3': ENTRY,
  'storage-1': ENTRY,
  'storage-2': ENTRY,
  'storage-3': ENTRY,
};
