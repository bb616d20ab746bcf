import { describe, expect, it } from 'vitest';
import type { Guest, Node, Storage } from '#my-cluster/inventory.ts';
import { type Facts, guestOf, nodesOf, poolOf, replicaOn, ruleOf, uplinkOf } from '../risks/support.ts';
import { planOf } from './plans.ts';

const onNas = (id: number, more: Partial<Guest> = {}) => guestOf(id, { storages: ['nas'], ...more });
const NAS: Storage = { id: 'nas', kind: 'external', type: 'nfs' };
const GUEST = { guest: 100 };
const BOTH = [GUEST, { guest: 101 }];
const limit = (nodes: string, name = 'failover-100') =>
  `a# ha-manager rules add node-affinity '${name}' --resources 'vm:100' --nodes '${nodes}' --strict 1`;

describe('adding a guest to HA', () => {
  const plain = (id: number, more: Partial<Guest> = {}) => onNas(id, { isHa: false, ...more });
  const free = (...mib: number[]) =>
    nodesOf({}, ...mib.map((each) => ({ memoryMib: 9000, usedMemoryMib: 9000 - each })));
  const replicated = plain(100, { storages: ['zfs'], replicas: [replicaOn('b')] });
  const withB = (b: Partial<Node>): Facts => ({ nodes: nodesOf({}, b, {}) });

  it('changes an ignored resource instead of adding it again', () => {
    expect(planOf('notHa', { guests: [plain(100, { haState: 'ignored' })] }, GUEST)).toMatchObject({
      steps: ['[quorumSafe] a# ha-manager set vm:100 --state started'],
      guests: [{ isHa: true, haState: 'started' }],
    });
  });

  it('limits it to the nodes with a replica', () => {
    expect(planOf('notHa', { guests: [replicated] }, GUEST)).toMatchObject({
      steps: [expect.stringContaining('ha-manager add vm:100'), limit('a,b')],
      guests: [{ rule: { isGroup: undefined, isStrict: true, nodes: ruleOf({ a: 0, b: 0 }).nodes } }],
    });
  });

  it.each<[string, Facts, number[]]>([
    ['just enough RAM', { nodes: free(4096, 0) }, [100]],
    ['enough RAM only in the sum', { nodes: free(4095, 4095) }, []],
    [
      'RAM for one, beside two HA VMs',
      { nodes: free(8192, 4096), guests: [plain(100), plain(101), onNas(200), onNas(201)] },
      [100],
    ],
    ['RAM for two', { nodes: free(4096, 4096) }, [100, 101]],
    ['RAM only where it has no replica', { nodes: free(0, 8192), guests: [replicated] }, []],
    ['no RAM for a container’s limit', { nodes: free(0, 0), guests: [plain(100, { type: 'ct' })] }, [100]],
    [
      'a stopped HA VM',
      { nodes: free(4096, 0), guests: [plain(100), onNas(200, { isStopped: true })] },
      [100],
    ],
    ['an HA container', { nodes: free(4096, 0), guests: [plain(100), onNas(200, { type: 'ct' })] }, [100]],
    [
      'an HA VM on another node',
      { nodes: free(4096, 0), guests: [plain(100), onNas(200, { node: 'b' })] },
      [100],
    ],
    ['a lock that HA removes', { guests: [plain(100, { lock: 'backup' })] }, [100]],
    ['a local disk', { guests: [plain(100, { storages: ['nas', 'local'] })] }, []],
    [
      'one disabled storage of two',
      {
        guests: [plain(100, { storages: ['nas', 'off'] })],
        storages: [NAS, { ...NAS, id: 'off', isDisabled: true }],
      },
      [],
    ],
    [
      'a Ceph pool named like a ZFS pool that is down',
      {
        guests: [plain(100, { storages: ['rbd'] })],
        pools: ['b', 'c'].map((node) => poolOf({ node, name: 'vms', state: 'SUSPENDED' })),
      },
      [100],
    ],
    [
      'one of two resource rules',
      {
        guests: [replicated],
        affinities: [100, 102].map((id) => ({ id: `with-${id}`, isApart: true, guests: [id, 103] })),
      },
      [],
    ],
    ['a guessed storage', { guests: [plain(100, { isStorageAssumed: true })] }, []],
    ['a group that was not read', { guests: [{ ...replicated, isGroupUnknown: true }] }, []],
    ['no quorum', { lacksQuorum: true }, []],
    ['an even number of votes', { nodes: nodesOf({}, {}, {}, {}) }, [100, 101]],
    ['an upgrade, if it needs no rule', { nodes: nodesOf('8.4', '9.0', '9.0') }, [100, 101]],
    [
      'the replica’s pool down',
      { guests: [replicated], pools: [poolOf({ node: 'b', state: 'SUSPENDED' })] },
      [],
    ],
    [
      'other pools down, and the replica’s degraded',
      {
        guests: [replicated],
        pools: [
          poolOf({ node: 'c', state: 'SUSPENDED' }),
          poolOf({ node: 'b', name: 'other', state: 'SUSPENDED' }),
          poolOf({ node: 'b', state: 'DEGRADED' }),
        ],
      },
      [100],
    ],
  ])('with %s', (_, facts, added) => {
    const plan = planOf('notHa', { guests: [plain(100), plain(101)], ...facts }, ...BOTH);
    expect(plan.guests.filter(({ id, isHa }) => id < 200 && isHa).map(({ id }) => id)).toEqual(added);
  });

  it('avoids a node whose storage cable is unplugged', () => {
    const facts = withB({ uplinks: [uplinkOf('eno2', { storages: ['nas'] })], deadPorts: ['eno2'] });
    expect(planOf('notHa', { ...facts, guests: [plain(100)] }, GUEST).steps.at(-1)).toBe(
      `[hasRules] ${limit('a,c')}`,
    );
  });
});

describe('limiting a guest to the nodes with a replica', () => {
  const guest = guestOf(100, { replicas: [replicaOn('b'), replicaOn('c', { state: 'neverRun' })] });

  it('uses a restricted group before Proxmox VE 9', () => {
    expect(
      planOf('partialReplica', { guests: [guest], nodes: nodesOf('8.4', '8.4', '8.4') }, GUEST),
    ).toMatchObject({
      steps: [
        "a# ha-manager groupadd 'failover-100' --nodes 'a,b' --restricted 1",
        "a# ha-manager set vm:100 --group 'failover-100'",
      ],
      guests: [{ rule: { isGroup: true } }],
    });
  });

  it.each<Facts>([
    { guests: [guest, onNas(101, { rule: { ...ruleOf({ a: 1 }), id: 'failover-100' } })] },
    { guests: [guest], affinities: [{ id: 'failover-100', isApart: true, guests: [101, 102] }] },
  ])('takes no name that a rule has already (%#)', (facts) => {
    expect(planOf('partialReplica', facts, GUEST).steps).toEqual([
      expect.stringMatching(/'failover-100[^']+'/),
    ]);
  });

  it('gives guests with the same nodes one rule, wherever they run', () => {
    const guests = [guest, guestOf(101, { node: 'b', replicas: [replicaOn('a')] })];
    expect(planOf('partialReplica', { guests }, ...BOTH).steps).toEqual([
      expect.stringContaining("'vm:100,vm:101' --nodes 'a,b'"),
    ]);
  });

  it('takes a resource rule as proof of Proxmox VE 9', () => {
    const affinities = [{ id: 'other', isApart: true, guests: [101, 102] }];
    expect(
      planOf('partialReplica', { guests: [guest], affinities, nodes: nodesOf({}, {}, {}) }, GUEST).steps,
    ).toEqual([limit('a,b')]);
  });

  it('skips a guest outside HA, and one without any replica', () => {
    const guests = [{ ...guest, isHa: false }, guestOf(101)];
    expect(planOf('partialReplica', { guests }, ...BOTH)).toMatchObject({
      steps: [],
      notes: ['leftOut 101'],
    });
  });
});

describe('a restricted storage', () => {
  const ZFS: Storage = { id: 'zfs', kind: 'zfs', type: 'zfspool', pool: 'tank', nodes: ['a'] };
  const extended = (storage: Partial<Storage>, facts: Facts = {}) =>
    planOf('missingStorage', { storages: [{ ...ZFS, ...storage }], ...facts }, { name: 'zfs', ...GUEST });
  const pools = [
    poolOf({ node: 'b' }),
    poolOf({ node: 'c', name: 'other' }),
    poolOf({ node: 'c', assumed: 'copy' }),
  ];

  it('is offered where its pool is known to exist, and HA is limited to those nodes', () => {
    const guests = [guestOf(100, { replicas: [replicaOn('b'), replicaOn('c')] })];
    expect(extended({}, { pools, guests })).toMatchObject({
      steps: ["[reachable] a# pvesm set 'zfs' --nodes 'a,b'", limit('a,b')],
      storages: [{ nodes: ['a', 'b'] }],
    });
  });

  it('is offered everywhere if it is shared', () => {
    expect(extended({ kind: 'external' }).storages[0]?.nodes).toEqual(['a', 'b', 'c']);
  });

  it.each<[string, Partial<Storage>, Facts?]>([
    ['no other node has its pool', {}],
    ['it is local', { kind: 'local' }],
    ['it is not restricted', { kind: 'external', nodes: undefined }],
    ['another storage is concerned', { kind: 'external', id: 'other' }],
    ['the list of nodes may be incomplete', { kind: 'external' }, { read: [] }],
  ])('is left alone if %s', (_, storage, facts) => {
    expect(extended(storage, facts).steps).toEqual([]);
  });
});
