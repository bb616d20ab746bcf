import { describe, expect, it } from 'vitest';
import type { Ceph, Guest, Inventory, Replica } from '#my-cluster/inventory.ts';
import { fixOf, guestOf, nodesOf, withheld, zfsOf } from './support.ts';

const pair = { nodes: nodesOf('9.2', '9.2'), storages: [zfsOf({ a: 500, b: 500 })] };
const container = (id: number, gib: number, more: Partial<Guest> = {}): Guest =>
  guestOf(id, { type: 'ct', ...more }, gib);
const job = (more: Partial<Replica>): Partial<Guest> => ({
  replicas: [{ node: 'b', schedule: '*/5', job: '100-2', ...more }],
});
const create = (id: string, node: string): string =>
  `a# pvesr create-local-job ${id} '${node}' --schedule '*/15'`;
const BOTH = [{ guest: 100 }, { guest: 101 }];

describe('a new replica', () => {
  it.each([container(100, 290), guestOf(100, {}, 145)])('of a $type may fill its target to 79 %', (guest) => {
    const { lines, trial } = fixOf('noReplica', { ...pair, guests: [guest] });
    expect(lines).toEqual([create('100-0', 'b')]);
    expect(trial?.guests[0]?.replicas).toMatchObject([{ node: 'b', state: 'ok' }]);
  });

  it.each<[string, Partial<Inventory>, RegExp]>([
    ['at 80 percent', { guests: [container(100, 300)] }, /tank on b has 500 GiB free.* 300 GiB.* to 80 %/],
    ['if a reservation would not fit', { guests: [guestOf(100, {}, 200)] }, /400 GiB.* 90 %/],
    ['if the snapshot would fill the source', { storages: [zfsOf({ a: 205, b: 900 })] }, /tank on a has 205/],
    ['on a full target', { storages: [zfsOf({ a: 900, b: 0 })] }, /0 GiB free.* 100 %/],
    [
      'if another storage fills the pool',
      { storages: [zfsOf({ a: 100, b: 100 }, 'zfs', 100), zfsOf({ b: 100 }, 'other')] },
      /92 %/,
    ],
    [
      'if other datasets fill the pool',
      { pools: [{ name: 'tank', node: 'b', vdevs: [], usedPercent: 85 }] },
      /86 %/,
    ],
    [
      'if a waiting job needs the space',
      { guests: [container(100, 200), container(101, 200, job({ state: 'neverRun' }))] },
      /400 GiB/,
    ],
    [
      'if a waiting job has an unknown size',
      { guests: [guestOf(100), guestOf(101, { ...job({}), diskSizes: undefined })] },
      /does not show/,
    ],
    ['without disk sizes', { guests: [guestOf(100, { diskSizes: undefined })] }, /does not show/],
    ['without the usage of the target', { storages: [zfsOf({ a: 900 })] }, /does not show/],
    ['without the list of jobs', { read: [] }, /does not show/],
    ['on an offline target', { nodes: nodesOf({}, { isOffline: true }) }, /offline/],
    [
      'with a bind mount',
      { guests: [container(100, 1, { ties: [{ kind: 'path', key: 'mp0', value: '/srv' }] })] },
      /cannot be replicated/,
    ],
  ])('is withheld %s', (_, facts, reason) => {
    expect(fixOf('noReplica', { ...pair, ...facts })).toMatchObject(withheld(reason));
  });

  it.each(['zfs', 'other'])(
    'shares the pool with one on storage %s, and goes to the HA guest first',
    (storage) => {
      const storages = [...pair.storages, zfsOf({ a: 500, b: 500 }, 'other', 500)];
      const guests = [container(100, 200, { isHa: false }), container(101, 200, { storages: [storage] })];
      const { lines, fix, page } = fixOf('noReplica', { ...pair, storages, guests }, BOTH);
      expect([lines, page]).toEqual([[create('101-0', 'b')], 'how-to/grow-pool']);
      expect(fix).toMatch(/g100.*400 GiB/);
    },
  );

  it('goes to the emptiest node, to which HA is limited after the first run', () => {
    const facts = {
      storages: [zfsOf({ a: 500, b: 500, c: 600 })],
      guests: [container(100, 200), container(101, 200)],
    };
    const { lines, commands } = fixOf('noReplica', facts, BOTH);
    expect(lines).toEqual([
      create('100-0', 'c'),
      create('101-0', 'b'),
      expect.stringContaining("'ct:100' --nodes 'a,c' --strict 1"),
      expect.stringContaining("'ct:101' --nodes 'a,b' --strict 1"),
    ]);
    expect(commands[2]?.condition).toContain('LastSync');
  });

  it('shares its target and rule with its neighbours while they fit', () => {
    expect(fixOf('noReplica', { guests: [guestOf(100), guestOf(101)] }, BOTH).lines).toEqual([
      create('100-0', 'b'),
      create('101-0', 'b'),
      expect.stringContaining("'vm:100,vm:101' --nodes 'a,b'"),
    ]);
  });

  it('goes to every node that an existing rule allows, or to none', () => {
    const guests = [guestOf(100, { rule: { id: 'home', nodes: [{ name: 'a', priority: 1 }] } })];
    expect(fixOf('noReplica', { guests }).lines).toEqual([create('100-0', 'b'), create('100-1', 'c')]);
    expect(fixOf('noReplica', { guests, storages: [zfsOf({ a: 900, b: 900, c: 50 })] })).toMatchObject(
      withheld(/tank on c/),
    );
  });
});

describe('an existing job', () => {
  const place = [{ guest: 100, node: 'b' }];

  it('has its first run only if the data fits', () => {
    const fixFor = (gib: number) =>
      fixOf('replicaNeverRun', { ...pair, guests: [container(100, gib, job({ state: 'neverRun' }))] }, place);
    expect(fixFor(290).lines).toContain('a# pvesr schedule-now 100-2');
    expect(fixFor(600)).toMatchObject(withheld(/110 %/));
  });

  it('does not start a scheduler that would run another job into a full pool', () => {
    const guests = [
      guestOf(100, job({ state: 'overdue' })),
      container(101, 950, job({ state: 'neverRun', node: 'c' })),
    ];
    expect(fixOf('replicaOverdue', { guests }, place)).toMatchObject(withheld(/g101.*tank on c/));
  });

  it('sends its changes unless the target is full', () => {
    const guests = [container(100, 2000, job({ state: 'disabled' }))];
    expect(fixOf('replicaDisabled', { guests }, place).lines).toEqual([
      'a# pvesr enable 100-2',
      'a# pvesr schedule-now 100-2',
    ]);
    expect(fixOf('replicaDisabled', { guests, storages: [zfsOf({ b: 30 })] }, place)).toMatchObject(
      withheld(/97 % full/),
    );
  });

  it('never overwrites what may be the original', () => {
    const failedOver = (state: Replica['state']) => ({
      guests: [guestOf(100, job({ state, isEmpty: true }))],
    });
    expect(fixOf('replicaDisabled', failedOver('disabled'), place)).toMatchObject(
      withheld(/no successful run/),
    );
    expect(fixOf('replicaFailing', failedOver('failing'), place).lines).toEqual([
      'a# tail /var/log/pve/replicate/100-2',
    ]);
    expect(fixOf('missingVotes', failedOver('failing'), [{ node: 'b' }]).page).toBe('how-to/after-failover');
  });
});

describe('Ceph', () => {
  const EVEN = [1000, 1000, 1000];
  const place = [{ name: 'vms' }];
  const cephOf = (sizes: number[], usedGib: number, pool: Partial<Ceph['pools'][number]> = {}): Ceph => ({
    messages: [],
    monitors: [],
    usedGib,
    rawGib: sizes.reduce((sum, gib) => sum + gib),
    osds: sizes.map((sizeGib, id) => ({ id, sizeGib, node: 'abcde'[id], class: id < 3 ? 'ssd' : 'hdd' })),
    pools: [{ name: 'vms', size: 2, minSize: 1, domain: 'host', ...pool }],
  });
  const roomy = cephOf(EVEN, 100);

  it.each([cephOf(EVEN, 1580), cephOf([...EVEN, 1000, 1000], 2600)])(
    'gets a third copy with $usedGib of $rawGib GiB used',
    (ceph) => {
      const { lines, trial } = fixOf('cephSize', { ceph }, place);
      expect(lines).toEqual(["a# ceph osd pool set 'vms' size 3", "a# ceph osd pool set 'vms' min_size 2"]);
      expect(trial?.ceph?.pools).toMatchObject([{ size: 3, minSize: 2 }]);
    },
  );

  it('keeps a single copy writable until the others exist', () => {
    const { commands } = fixOf('cephSize', { ceph: cephOf(EVEN, 100, { size: 1 }) }, place);
    expect(commands).toMatchObject([
      { line: expect.stringMatching(/size 3 && .*min_size 1$/) },
      { condition: expect.stringContaining('active+clean') },
    ]);
  });

  it.each<[string, Ceph, RegExp]>([
    ['at 80 percent', cephOf(EVEN, 1600), /1600 of 3000 GiB.* to 80 %/],
    ['from one copy', cephOf(EVEN, 900, { size: 1 }), /90 %/],
    ['with a small node', cephOf([4000, 4000, 500], 1000), /100 %/],
    ['with one large node of four', cephOf([...EVEN, 90_000], 3000), /100 %/],
    ['with a small class', cephOf([...EVEN, 9000, 9000], 1800, { class: 'ssd' }), /90 %/],
    [
      'if another pool grows more',
      { ...cephOf(EVEN, 900), pools: [...roomy.pools, { name: 'one', size: 1, minSize: 1, domain: 'host' }] },
      /90 %/,
    ],
    ['with inflated weights', { ...cephOf(EVEN, 900), rawGib: 1500 }, /90 %/],
    ['with a class on two nodes', cephOf([...EVEN, 9000, 9000], 10, { class: 'hdd' }), /too few nodes/],
    ['with a drained node', cephOf([1000, 1000, 0], 10), /too few nodes/],
    ['with racks', cephOf(EVEN, 10, { domain: 'other' }), /does not show/],
    ['without the usage', { ...roomy, usedGib: undefined }, /does not show/],
    ['without sizes', { ...roomy, osds: [...roomy.osds, { id: 9, node: 'a' }] }, /does not show/],
    ['with one full OSD', { ...roomy, messages: ['1 nearfull osd(s)'] }, /healthy again/],
    ['while degraded', { ...roomy, isDegraded: true }, /healthy again/],
  ])('copies nothing %s', (_, ceph, reason) => {
    for (const code of ['cephSize', 'cephDomain'] as const)
      expect(fixOf(code, { ceph }, place)).toMatchObject(withheld(reason));
  });

  it('keeps the device class when it spreads a pool over the nodes', () => {
    const { lines, trial } = fixOf(
      'cephDomain',
      { ceph: cephOf(EVEN, 2300, { size: 3, domain: 'osd', class: 'ssd' }) },
      place,
    );
    expect(lines).toEqual([
      "a# ceph osd crush rule create-replicated 'by-host-ssd' default host 'ssd'",
      "a# ceph osd pool set 'vms' crush_rule 'by-host-ssd'",
    ]);
    expect(trial?.ceph?.pools[0]?.domain).toBe('host');
  });
});
