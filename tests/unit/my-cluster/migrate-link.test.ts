import { deflateSync, strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { assess, tableOf } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { decodeCluster } from '#widgets/activities/my-cluster/share-link.ts';
import {
  FOURTH_RELEASE,
  fieldsOf,
  SECOND_RELEASE,
  SIXTH_RELEASE,
  THIRD_RELEASE,
} from '../../released/samples.ts';
import { rowsOf } from './support.ts';

const text = myClusterTexts('en');
const ASSUMPTIONS = {
  diskGb: 1000,
  bootSeconds: 40,
  links: 2,
  hasQdevice: true,
  clientLink: -1,
  hasSharedSwitch: false,
  hasBonds: false,
  storage: 'unknown',
};

/** Opens a version 1 link to a healthy dual node. */
function openVersion1(settings = {}, guest = {}) {
  const disks = [{ name: 'sda' }, { name: 'sdb' }];
  const inventory = {
    name: 'old',
    nodes: ['a', 'b'].map((name, at) => ({ name, id: at + 1, votes: 1, addresses: [] })),
    links: 2,
    hasQdevice: true,
    pools: ['a', 'b'].map((node) => ({
      name: 'tank',
      node,
      vdevs: [{ class: 'data', type: 'mirror', disks }],
    })),
    storages: [{ id: 'vmdata', kind: 'zfs', type: 'zfspool', pool: 'tank' }],
    guests: [
      {
        id: 100,
        type: 'vm',
        name: 'erp',
        node: 'a',
        memoryMib: 512,
        diskGib: 8,
        storages: ['vmdata'],
        replicas: [{ node: 'b', schedule: '*/5' }],
        isHa: true,
        ...guest,
      },
    ],
    ...settings,
  };
  const packed = deflateSync(strToU8(JSON.stringify({ inventory, assumptions: ASSUMPTIONS })));
  return decodeCluster({ v: '1', data: Buffer.from(packed).toString('base64url') });
}

it('opens the link of 0.2.0 with its original results', () => {
  const sample = SECOND_RELEASE.find(({ id }) => id === 'my-cluster');
  const cluster = decodeCluster({ v: '1', data: sample.link.split('data:')[1] });
  const shown = JSON.stringify(tableOf(text, cluster, rowsOf(cluster), []));
  for (const pattern of sample.expected.kept.matches) expect(shown).toMatch(new RegExp(pattern));
});

it('opens the link of 0.3.0 with its names and findings', () => {
  const sample = THIRD_RELEASE.find(({ id }) => id === 'my-cluster');
  const cluster = decodeCluster(fieldsOf(sample));
  const shown = JSON.stringify([cluster.inventory, assess(text, cluster).findings]);
  const { says, matches } = sample.expected.kept;
  for (const pattern of [...says, ...matches]) expect(shown).toMatch(new RegExp(pattern, 'i'));
});

it('opens the link of 0.4.0 with its names and its assumption', () => {
  const cluster = decodeCluster(fieldsOf(FOURTH_RELEASE.find(({ id }) => id === 'my-cluster')));
  const { name, nodes, guests } = cluster.inventory;
  expect([name, ...[...nodes, ...guests].map((one) => one.name)]).toEqual(
    expect.arrayContaining(['werk47', 'keller', 'dach', 'erp', 'mail']),
  );
  expect(cluster.assumptions.hasRedundantStorage).toBe(true);
});

it('opens the link of 0.6.0 with its removed node', () => {
  const { inventory } = decodeCluster(fieldsOf(SIXTH_RELEASE.find(({ id }) => id === 'my-cluster')));
  expect(inventory.nodes.map(({ name }) => name).sort()).toEqual(['dach', 'keller']);
  expect([inventory.name, inventory.formerNodes]).toEqual(['werk47', ['schuppen']]);
});

it('gives a healthy cluster from version 1 the verdict incomplete', () => {
  const cluster = openVersion1();
  expect(cluster.assumptions).toEqual(ASSUMPTIONS);
  expect(assess(text, cluster, rowsOf(cluster)).verdict).toBe('incomplete');
});

it.each([
  [{}, { read: ['corosync', 'haResources', 'replication'], flaws: [] }],
  [{ links: undefined, isHaUnknown: true, isReplicationUnknown: true }, { read: [] }],
  [{ hasResourceAffinity: true }, { flaws: [{ topic: 'haRules' }] }],
])('migrates the cluster settings %o', (settings, expected) => {
  expect(openVersion1(settings).inventory).toMatchObject(expected);
});

it.each([
  [{}, { isHa: true, haState: 'started' }],
  [{ isStopped: true }, { haState: 'stopped' }],
  [{ constraint: 'device' }, { ties: [{ kind: 'other' }] }],
  [{ constraint: 'group' }, { isGroupUnknown: true }],
  [{ replicas: [{ node: 'b', schedule: '*/5', isStale: true }] }, { replicas: [{ state: 'failing' }] }],
])('migrates the guest settings %o', (guest, expected) => {
  expect(openVersion1({}, guest).inventory.guests[0]).toMatchObject(expected);
});

it('refuses a damaged link of version 1', () => {
  expect(openVersion1({ guests: 7 })).toBeUndefined();
  expect(openVersion1({ master: 'a; reboot' })).toBeUndefined();
});
