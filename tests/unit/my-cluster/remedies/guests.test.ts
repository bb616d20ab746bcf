import { describe, expect, it } from 'vitest';
import type { Guest, LocalResource, Storage } from '#my-cluster/inventory.ts';
import { guestOf, nodesOf, replicaOn, ruleOf, withGuest } from '../risks/support.ts';
import { planOf } from './plans.ts';
import { zfsOf } from './support.ts';

const GUEST = { guest: 100 };
const placesOf = (guests: Guest[]) => guests.map(({ id }) => ({ guest: id }));
const ISO: LocalResource = { kind: 'iso', key: 'ide2', value: 'local:iso/a.iso' };
const SNIPPET: LocalResource = { kind: 'snippet', key: 'hookscript', value: 'local:snippets/a.sh' };

it('removes only the kind of local resource that the risk is about', () => {
  const facts = withGuest({ ties: [ISO, SNIPPET], node: 'b' });
  expect(planOf('localIso', facts, GUEST)).toMatchObject({
    steps: ["b# qm set 100 '--ide2' none,media=cdrom"],
    guests: [{ ties: [SNIPPET] }],
  });
  expect(planOf('localSnippet', facts, GUEST)).toMatchObject({ steps: [], guests: [{ ties: [ISO] }] });
});

it('writes a loop for six guests of one node that need the same command', () => {
  const stepsFor = (count: number, ties: LocalResource[]) => {
    const guests = Array.from({ length: count }, (_, at) => guestOf(100 + at, { ties }));
    return planOf('localIso', { guests }, ...placesOf(guests)).steps;
  };
  expect(stepsFor(5, [ISO])).toHaveLength(5);
  expect(stepsFor(6, [ISO])).toEqual([
    "a# for id in 100 101 102 103 104 105; do qm set $id '--ide2' none,media=cdrom; done",
  ]);
  expect(stepsFor(6, [])).toEqual([]);
});

it('unlocks guests only after a look at the tasks of every online node', () => {
  const guests = [guestOf(100, { lock: 'create' }), guestOf(101, { lock: 'disk', type: 'ct', node: 'b' })];
  const nodes = nodesOf({}, {}, { isOffline: true });
  expect(planOf('locked', { guests, nodes }, ...placesOf(guests))).toMatchObject({
    steps: [
      'a# pvenode task list --source active',
      'b# pvenode task list --source active',
      '[noTask] a# qm unlock 100',
      'b# pct unlock 101',
    ],
    guests: [{ lock: undefined }, { lock: undefined }],
  });
});

it('adds a bridge to the nodes that lack it', () => {
  const nodes = nodesOf({ bridges: ['vmbr0'] }, { bridges: ['vmbr0'] }, {});
  const plan = planOf('missingBridge', { nodes }, { node: 'b', name: 'vmbr1' }, { node: 'c', name: 'vmbr1' });
  expect(plan.nodes.map(({ bridges }) => bridges)).toEqual([['vmbr0'], ['vmbr0', 'vmbr1'], undefined]);
});

it('checks an inactive storage on its node', () => {
  const storages = ['nas', 'other'].map(
    (id): Storage => ({ id, kind: 'external', type: 'nfs', inactiveOn: ['b'] }),
  );
  expect(planOf('inactiveStorage', { storages }, { node: 'b', name: 'nas' })).toMatchObject({
    steps: ['b# pvesm status'],
    storages: [{ inactiveOn: undefined }, { inactiveOn: ['b'] }],
  });
});

it('asks for the real name of what was invented or sanitised', () => {
  const nodes = nodesOf({ isAssumed: true }, {}, {});
  const { steps } = planOf(
    'maintenance',
    { nodes, renamed: ['b'] },
    { node: 'a' },
    { node: 'b' },
    { node: 'c' },
  );
  expect(steps.map((step) => step.split(' ').at(-1))).toEqual([
    "'<REAL-NAME-OF-a>'",
    "'<REAL-NAME-OF-b>'",
    "'c'",
  ]);
});

it('withholds commands if any node is older than Proxmox VE 7, and keeps the other notes', () => {
  const nodes = nodesOf('6.4', '7.4');
  expect(planOf('maintenance', { nodes }, { node: 'a' }, { node: 'b' })).toMatchObject({
    steps: [],
    notes: ['maintenanceByBoot a', 'oldRelease'],
  });
  expect(planOf('sharedSwitch', { nodes }).notes).toEqual([]);
});

it('puts the wait for quorum before a command’s own condition', () => {
  expect(planOf('haDisarmed', { lacksQuorum: true }).steps[0]).toMatch(/^\[quorate,linksChecked\]/);
});

it('waits for quorum before it unlocks a container or adds a monitor', () => {
  const facts = {
    ...withGuest({ type: 'ct' }),
    ceph: { messages: [], monitors: [], osds: [], pools: [] },
    lacksQuorum: true,
  };
  expect(planOf('locked', facts, GUEST).steps.at(-1)).toMatch(/^\[quorate/);
  expect(planOf('cephMonitors', facts).steps[0]).toMatch(/^\[quorate/);
});

describe('replication', () => {
  const storages = [zfsOf({ a: 900, b: 900, c: 900 })];
  const job = (node: string, more = {}) => replicaOn(node, { job: `100-${node === 'b' ? 0 : 1}`, ...more });
  const ON_B = { ...GUEST, node: 'b' };
  const OFFLINE = nodesOf('9.2', { isOffline: true }, '9.2');
  const targetsOf = ({ guests }: { guests: Guest[] }) =>
    guests.map(({ replicas }) => replicas.map(({ node }) => node).join());

  it('retries only the failing job, after its log was read', () => {
    const guests = [
      guestOf(100, { replicas: [job('b', { state: 'failing', ageS: 900 }), job('c', { ageS: 60 })] }),
    ];
    expect(planOf('replicaFailing', { guests }, ON_B)).toMatchObject({
      steps: ['a# tail /var/log/pve/replicate/100-0', '[causeRemoved] a# pvesr schedule-now 100-0'],
      guests: [{ replicas: [{ state: 'ok', ageS: 0 }, { ageS: 60 }] }],
    });
  });

  it('asks for a job id that was not read', () => {
    const guests = [guestOf(100, { replicas: [replicaOn('b', { state: 'disabled' })] })];
    expect(planOf('replicaDisabled', { guests }, ON_B).steps[0]).toBe("a# pvesr enable '<JOB-ID>'");
  });

  it('runs no job whose own target is offline', () => {
    const guests = [guestOf(100, { replicas: ['b', 'c'].map((node) => job(node, { state: 'disabled' })) })];
    expect(
      planOf('replicaDisabled', { guests, nodes: OFFLINE }, ON_B, { ...GUEST, node: 'c' }),
    ).toMatchObject({
      steps: ['a# pvesr enable 100-1', 'a# pvesr schedule-now 100-1'],
      notes: ['targetOffline 100'],
    });
  });

  it('starts no first run if the free space is unknown', () => {
    const guests = [guestOf(100, { replicas: [job('b', { state: 'neverRun' })] })];
    expect(planOf('replicaNeverRun', { guests }, ON_B)).toMatchObject({
      steps: [],
      notes: ['roomUnknown 100'],
    });
  });

  it('starts the scheduler unless an enabled job of the same node is unsafe', () => {
    const stepsBeside = (other: Partial<Guest>) => {
      const guests = [guestOf(100, { replicas: [job('c', { state: 'overdue' })] }), guestOf(101, other)];
      const { steps, notes } = planOf('replicaOverdue', { guests, nodes: OFFLINE }, { ...GUEST, node: 'c' });
      return [...steps, ...notes];
    };
    const STARTED = ['a# systemctl enable --now pvescheduler', 'a# pvesr schedule-now 100-1'];
    expect(stepsBeside({ replicas: [replicaOn('b', { state: 'disabled' })] })).toEqual(STARTED);
    expect(stepsBeside({ replicas: [replicaOn('b')], node: 'c' })).toEqual(STARTED);
    expect(stepsBeside({ replicas: [replicaOn('b'), replicaOn('c')] })).toEqual(['targetOffline 101']);
  });

  it('creates a job with an id and a schedule', () => {
    expect(planOf('noReplica', { storages, guests: [guestOf(100)] }, GUEST).guests[0]?.replicas).toEqual([
      { node: 'b', job: '100-0', schedule: '*/15', state: 'ok', ageS: 0 },
    ]);
  });

  it('needs every node while no rule can be written', () => {
    const guests = [guestOf(100), guestOf(101)];
    const nodes = nodesOf('8.4', '9.0', '9.0');
    expect(targetsOf(planOf('noReplica', { storages, guests, nodes }, ...placesOf(guests)))).toEqual([
      'b,c',
      'b,c',
    ]);
    const ruled = [guestOf(100, { rule: ruleOf({ a: 1 }) })];
    expect(planOf('noReplica', { storages, guests: ruled, nodes: OFFLINE }, GUEST).notes).toEqual([
      'noTarget 100',
    ]);
  });

  it('avoids a node of unknown usage, and a neighbour’s target that cannot run the guest', () => {
    const guests = [guestOf(100), guestOf(101, { cpus: 16 })];
    const nodes = nodesOf({}, {}, { cpus: 8 }, {});
    const facts = { storages: [zfsOf({ a: 900, c: 900, d: 800 })], guests, nodes };
    expect(targetsOf(planOf('noReplica', facts, ...placesOf(guests)))).toEqual(['c', 'd']);
  });

  it('reserves one more copy of a VM on its source, unless it has a snapshot already', () => {
    const notesWith = (freeGib: number, replicas: Guest['replicas']) => {
      const guests = [guestOf(100, {}, 1), guestOf(101, { replicas }, 100)];
      return planOf('noReplica', { storages: [zfsOf({ a: freeGib, b: 900, c: 900 })], guests }, GUEST).notes;
    };
    const waiting = job('b', { state: 'neverRun' });
    expect(notesWith(310, [waiting])).toEqual([]);
    expect(notesWith(300, [waiting])).toEqual(['noRoom 100']);
    expect(notesWith(300, [waiting, job('c')])).toEqual([]);
    expect(notesWith(300, [])).toEqual([]);
  });

  it('adds up a guest’s disks on two storages of one pool', () => {
    const diskSizes = ['zfs', 'second'].map((storage) => ({ storage, gib: 400 }));
    const guests = [guestOf(100, { type: 'ct', storages: ['zfs', 'second'], diskSizes })];
    const facts = { storages: [...storages, zfsOf({ b: 900, c: 900 }, 'second')], guests };
    expect(planOf('noReplica', facts, GUEST).notes).toEqual(['noRoom 100']);
  });

  it('puts a VM on the emptiest target, however full its source is', () => {
    const facts = { storages: [zfsOf({ a: 300, b: 800, c: 900 })], guests: [guestOf(100)] };
    expect(targetsOf(planOf('noReplica', facts, GUEST))).toEqual(['c']);
  });

  it('believes the storage of a pool that reports the least free space', () => {
    const facts = {
      storages: [zfsOf({ b: 900 }), zfsOf({ b: 1 }, 'quota', 1)],
      nodes: nodesOf({}, {}),
      guests: [guestOf(100, { type: 'ct' })],
    };
    expect(planOf('noReplica', facts, GUEST).notes).toEqual(['noRoom 100']);
  });

  const OTHER: Storage[] = [
    { id: 'local', kind: 'local', type: 'dir' },
    {
      id: 'nas',
      kind: 'external',
      type: 'nfs',
      pool: 'tank',
      usage: [{ node: 'b', totalMib: 9, freeMib: 0 }],
    },
    { ...zfsOf({ b: 0 }, 'full'), pool: 'other' },
  ];

  it.each<[string, Partial<Guest>, string[]]>([
    ['a second disk on a shared storage', { storages: ['zfs', 'nas'] }, []],
    ['a second disk on a local storage', { storages: ['zfs', 'local'] }, ['noTarget 100']],
    ['an ISO image', { ties: [ISO] }, []],
    [
      'an ISO image and a bind mount',
      { ties: [ISO, { kind: 'path', key: 'mp0', value: '/srv' }] },
      ['noTarget 100'],
    ],
    ['an unread configuration', { isConfigRead: false }, ['roomUnknown 100']],
    ['the size of another disk only', { diskSizes: [{ storage: 'nas', gib: 1 }] }, ['roomUnknown 100']],
  ])('is judged by its own pool for a guest with %s', (_, guest, notes) => {
    const pools = [
      { name: 'other', node: 'b', vdevs: [], usedPercent: 99 },
      { name: 'tank', node: 'c', vdevs: [], usedPercent: 99 },
    ];
    const facts = {
      storages: [...storages, ...OTHER],
      pools,
      nodes: nodesOf({}, {}),
      guests: [guestOf(100, guest)],
    };
    expect(planOf('noReplica', facts, GUEST).notes).toEqual(notes);
  });
});
