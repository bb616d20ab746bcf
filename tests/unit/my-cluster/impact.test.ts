import { describe, expect, it } from 'vitest';
import { poolStateOf } from '#course/exercise/facts/pools.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Assumptions, Cluster } from '#my-cluster/assumptions.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import type { Guest, Inventory, Node, Uplink, Vdev } from '#my-cluster/inventory.ts';
import { failuresOf } from '#my-cluster/report/failures.ts';
import { impactsOf } from '#my-cluster/report/impact.ts';
import { faultsOf } from '#my-cluster/simulated-copy/faults.ts';
import { hardwareOf } from '#my-cluster/simulated-copy/hardware.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';

function nodes(count: number, more: (at: number) => Partial<Node> = () => ({})): Node[] {
  return Array.from({ length: count }, (_, at) => ({
    name: `n${at + 1}`,
    id: at + 1,
    votes: 1,
    addresses: [],
    ...more(at),
  }));
}

function guest(id: number, node: string, more: Partial<Guest> = {}): Guest {
  const plain = { memoryMib: 1024, diskGib: 8, storages: [], replicas: [] };
  return { id, node, type: 'vm', name: `g${id}`, isHa: true, haState: 'started', ...plain, ...more };
}

function uplink(name: string, more: Partial<Uplink>): Uplink {
  return { name, ports: [name], links: [], bridges: [], storages: [], ...more };
}

/** Three nodes with one link and an HA guest each. */
function cluster(more: Partial<Inventory> = {}, assumed: Partial<Assumptions> = {}): Cluster {
  const { nodes: members = nodes(3) } = more;
  const inventory: Inventory = {
    name: 'test',
    nodes: members,
    links: 1,
    hasQdevice: false,
    master: 'n1',
    pools: [],
    storages: [],
    guests: members.filter(({ isOffline }) => !isOffline).map(({ name }, at) => guest(100 + at, name)),
    ...more,
  };
  return { inventory, assumptions: { ...defaultAssumptions(inventory), ...assumed } };
}

function table(own: Cluster) {
  const failures = failuresOf(own);
  const impacts = [...impactsOf(own, failures)];
  expect(new Set(failures.map(({ id }) => id)).size).toBe(impacts.length);
  return Object.fromEntries(failures.map((failure, at) => [failure.id, { failure, ...impacts[at] }]));
}

const cabled = (...uplinks: Uplink[]) => nodes(3, () => ({ uplinks }));
const LAN = { bridges: ['vmbr0'] };
const BOND = { ports: ['eno1', 'eno2'] };

describe('node failures', () => {
  it('take longer to recover from on the HA master', () => {
    const rows = table(cluster({ master: 'n2' }));
    expect(rows['node:n2']).toMatchObject({ quorum: 'holds', wasMaster: true, fenced: [] });
    expect(rows['node:n3']?.failoverS).toBeGreaterThan(110);
    expect(rows['node:n2']?.failoverS).toBeGreaterThan((rows['node:n3']?.failoverS ?? 0) + 30);
  });

  it('reset only the nodes with an armed watchdog, and name each node in its own row', () => {
    const rows = table(cluster({ nodes: nodes(4), guests: [guest(100, 'n2'), guest(101, 'n3')] }));
    expect(rows['switch:lan']).toMatchObject({ quorum: 'lost', fenced: ['n2', 'n3'] });
    expect(rows['cable:n3:lan']).toMatchObject({ quorum: 'holds', withoutQuorum: ['n3'], fenced: ['n3'] });
    expect(rows['cable:n4:lan']).toMatchObject({ withoutQuorum: ['n4'], fenced: [], failoverS: undefined });
  });

  it.each(['disarmed', 'noMaster'] as const)('start and reset nothing while HA is %s', (haFault) => {
    const rows = table(cluster({ haFault }));
    expect(rows['node:n2']?.failoverS).toBeUndefined();
    expect(rows['switch:lan']?.fenced).toEqual([]);
  });

  it('combine with existing failures', () => {
    const oneOff = table(cluster({ nodes: nodes(3, (at) => ({ isOffline: at === 2 })), missingVotes: 1 }));
    expect(oneOff['node:n3']).toBeUndefined();
    expect(oneOff['node:n1']).toMatchObject({ quorum: 'lost', fenced: ['n2'] });
    const silent = table(cluster({ nodes: nodes(2), hasQdevice: true, isQdeviceSilent: true }));
    expect(silent.qdevice).toBeUndefined();
    expect(silent['node:n2']?.quorum).toBe('lost');
  });

  it('account for weighted votes and the tie breaker', () => {
    const weighted = table(cluster({ nodes: nodes(3, (at) => ({ votes: at === 2 ? 3 : 1 })) }));
    expect([weighted['node:n2']?.quorum, weighted['node:n3']?.quorum]).toEqual(['holds', 'lost']);
    const tied = table(cluster({ nodes: nodes(2), autoTieBreaker: true, guests: [] }));
    expect([tied['node:n1']?.quorum, tied['node:n2']?.quorum]).toEqual(['lost', 'holds']);
  });

  it('reset every node when a new membership takes longer than the watchdog waits', () => {
    const row = table(cluster({ tokenMs: 60_000 }))['node:n3'];
    expect(row).toMatchObject({ quorum: 'holds', fenced: ['n1', 'n2'], withoutQuorum: [] });
    expect(row?.failoverS).toBeGreaterThan(120);
  });
});

describe('quorum', () => {
  const quorumAfter = (...args: Parameters<typeof cluster>) => table(cluster(...args))['node:n2']?.quorum;

  it('is unknown only where an unread QDevice would decide it', () => {
    expect(quorumAfter({ nodes: nodes(2), hasQdevice: undefined })).toBe('unknown');
    expect(quorumAfter({ nodes: nodes(2), hasQdevice: undefined }, { hasQdevice: true })).toBe('holds');
    expect(quorumAfter({ nodes: nodes(2) })).toBe('lost');
    expect(quorumAfter({ nodes: nodes(4), hasQdevice: undefined })).toBe('holds');
  });

  it('is unknown without a node count, or with missing votes that cannot be attributed', () => {
    expect(quorumAfter({ links: undefined, hasQdevice: undefined })).toBe('unknown');
    expect(quorumAfter({ missingVotes: 1 })).toBe('unknown');
  });

  it('stays lost in a cluster that lacks it', () => {
    const rows = Object.values(table(cluster({ lacksQuorum: true })));
    expect(new Set(rows.map(({ quorum }) => quorum))).toEqual(new Set(['lost']));
  });

  it.each<[string, Partial<Inventory>]>([
    ['one node', { nodes: nodes(1) }],
    ['no votes', { nodes: nodes(3, () => ({ votes: 0 })) }],
    ['all nodes offline but one', { nodes: nodes(3, (at) => ({ isOffline: at > 0 })) }],
    ['eight links and a short token', { nodes: nodes(2), links: 8, tokenMs: 200 }],
  ])('is lost with the first node of a cluster with %s', (_, inventory) => {
    expect(table(cluster(inventory))['node:n1']?.quorum).toBe('lost');
  });
});

describe('cables', () => {
  const onePort = { links: 2, nodes: cabled(uplink('eno1', { ...LAN, links: [0, 1] })) };

  it('take down all links on their port when they fail', () => {
    const own = cluster(onePort);
    const row = table(own)['cable:n2:eno1'];
    expect(row).toMatchObject({ fenced: ['n2'], failure: { port: 'eno1', links: [0, 1], isAssumed: false } });
    expect(row && faultsOf(own, row.failure)).toEqual([
      { kind: 'unplug', host: 'n2', nic: 'eno1' },
      { kind: 'unplug', host: 'n2', nic: 'eno2' },
    ]);
  });

  it('keep their ids when a link is added or removed', () => {
    const more = table(cluster(onePort, { links: 3 }));
    expect(more['cable:n2:eno1']).toMatchObject({ fenced: [], cutOff: [{ node: 'n2' }] });
    expect(more['cable:n2:link2']?.failure).toMatchObject({ links: [2], isAssumed: true });
    expect(table(cluster(onePort, { links: 1 }))['cable:n2:eno1']?.failure.links).toEqual([0]);
  });

  it('in a bond do no harm, unless there is only one switch', () => {
    const bonded = {
      links: 2,
      nodes: cabled(uplink('bond0', { ...LAN, ...BOND, links: [1] }), uplink('eno3', { links: [0] })),
    };
    const rows = table(cluster(bonded));
    for (const id of ['cable:n1:bond0', 'switch:lan', 'cable:n1:eno3', 'switch:link0'])
      expect(rows[id]).toMatchObject({ quorum: 'holds', fenced: [], cutOff: [] });
    expect(table(cluster(bonded, { hasSharedSwitch: true })).sharedSwitch?.quorum).toBe('lost');
  });

  it('may differ between nodes, and are copied to a node that shows none', () => {
    const apart = [uplink('eno1', { ...LAN, links: [0] }), uplink('eno2', { links: [1] })];
    const uplinks = [apart, [uplink('eno1', { ...LAN, links: [0, 1] })], undefined];
    const rows = table(cluster({ links: 2, nodes: nodes(3, (at) => ({ uplinks: uplinks[at] })) }));
    expect(rows['switch:lan']).toMatchObject({ quorum: 'holds', fenced: ['n2'] });
    expect(rows['cable:n3:eno1']).toMatchObject({ fenced: [], failure: { isAssumed: true } });
  });

  it('cut off only the bridges and storages on them', () => {
    const own = cluster({
      nodes: cabled(
        uplink('eno1', { ...LAN, links: [0] }),
        uplink('eno2', { bridges: ['vmbr1'], storages: ['nas', 'san'] }),
      ),
      storages: [
        { id: 'nas', kind: 'external', type: 'nfs' },
        { id: 'san', kind: 'external', type: 'iscsi' },
      ],
    });
    const rows = table(own);
    expect(rows['cable:n1:eno1']?.storages).toEqual([]);
    expect(rows['cable:n1:eno2']).toMatchObject({
      cutOff: [{ node: 'n1', bridges: ['vmbr1'] }],
      storages: [
        { id: 'nas', nodes: ['n1'], state: 'stalled' },
        { id: 'san', nodes: ['n1'], state: 'unknown' },
      ],
    });
  });

  const ceph = { storages: [{ id: 'vms', kind: 'ceph', type: 'rbd' }] } satisfies Partial<Inventory>;

  it("stay on two switches when they carry Ceph's public and cluster network", () => {
    const storages = ['vms'];
    const members = cabled(
      uplink('eno1', { ...LAN, links: [0], storages }),
      uplink('eno2', { links: [1], storages }),
    );
    const switches = Object.values(table(cluster({ ...ceph, links: 2, nodes: members }))).filter(
      ({ failure }) => failure.kind === 'switch',
    );
    expect(switches.map(({ quorum }) => quorum)).toEqual(['holds', 'holds']);
  });
});

describe('storage', () => {
  it('fails by server, and by node where it is local', () => {
    const nfs = (id: string, server: string) => ({ id, kind: 'external', type: 'nfs', server }) as const;
    const rows = table(
      cluster({
        storages: [
          nfs('fast', 'a'),
          nfs('slow', 'a'),
          nfs('idle', 'b'),
          { id: 'thin', kind: 'local', type: 'lvmthin' },
        ],
        guests: [guest(100, 'n1', { storages: ['fast', 'slow'] }), guest(101, 'n2', { storages: ['thin'] })],
      }),
    );
    const found = Object.values(rows).filter(({ failure }) => failure.kind === 'storage');
    expect(
      found.map(({ storages }) => storages?.map(({ id, nodes, state }) => `${id} ${nodes} ${state}`)),
    ).toEqual([['fast n1,n2,n3 stalled', 'slow n1,n2,n3 stalled'], ['thin n2 unknown']]);
  });

  it('on Ceph pauses without a node, and hangs on a node that is cut off', () => {
    const rows = table(cluster({ storages: [{ id: 'vms', kind: 'ceph', type: 'rbd' }] }));
    expect(rows['osd:n1']).toMatchObject({ storages: [], failure: { isAssumed: true } });
    expect(rows['node:n1']?.storages).toMatchObject([{ nodes: ['n2', 'n3'], state: 'paused' }]);
    expect(rows['cable:n1:lan']?.storages).toMatchObject([
      { nodes: ['n1'], state: 'stalled' },
      { nodes: ['n2', 'n3'], state: 'paused' },
    ]);
  });

  it('leaves each pool in the same state as the fully simulated cluster', () => {
    let count = 0;
    const vdev = (type: Vdev['type'], width: number, failed = 0, kind: Vdev['class'] = 'data'): Vdev => ({
      class: kind,
      type,
      disks: Array.from({ length: width }, (_, at) => ({ name: `ata-d${count++}`, isFailed: at < failed })),
    });
    const layouts = [
      [vdev('mirror', 2), vdev('disk', 1), vdev('disk', 1, 0, 'log'), vdev('disk', 1, 0, 'cache')],
      [vdev('raidz1', 3, 1), vdev('raidz2', 4, 1), vdev('disk', 1, 0, 'special')],
      [vdev('mirror', 3, 1)],
      [vdev('mirror', 2), vdev('disk', 1, 0, 'spare')],
    ];
    const pools = layouts.map((vdevs, at) => ({ name: `tank${at}`, node: 'n1', vdevs }));
    const own = cluster({ nodes: nodes(1), guests: [], pools });
    const rows = Object.values(table(own));
    expect(rows).toHaveLength(10);
    for (const { failure, pools: [pool] = [] } of rows) {
      const run = simulationOf(simulatedCopyStart(own));
      for (const fault of faultsOf(own, failure)) run.apply({ kind: 'hardware.fault', fault });
      run.apply({ kind: 'advance', ms: 15_000 });
      expect(pool?.state, failure.id).toBe(poolStateOf(run.world, 'n1', pool?.name ?? ''));
    }
  });
});

it('gives the simulated hosts the RAM that was read', () => {
  const { hosts } = hardwareOf(cluster({ nodes: nodes(3, () => ({ memoryMib: 65_536 })) }));
  expect(hosts[0]?.memoryBytes).toBe(2 ** 36);
});
