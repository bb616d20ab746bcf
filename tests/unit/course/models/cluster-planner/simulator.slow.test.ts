/** Builds what the planner lists in the simulator, fills it, and destroys a server. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Needs, plannedDataTb, plusPercent } from '#course/models/cluster-planner/needs.ts';
import { type Option, planCluster } from '#course/models/cluster-planner/plan.ts';
import { begin } from '#course/quiz/templates/play.ts';
import { CLUSTERS } from '#course/three-architectures/clusters.ts';
import { usedBytesByOsd } from '#simulator/ceph/space.ts';
import { clientView, downtimeMs, missingRecords } from '#simulator/experiments/client-view.ts';
import { needsOf, workloads } from './arbitraries.ts';

const GIB = 2 ** 30;
const gibOf = (terabytes: number) => Math.ceil((terabytes * 1e12) / GIB);
const idsOf = ({ vms }: Needs) => Array.from({ length: vms }, (_, at) => 101 + at);

/** The architecture's cluster with the listed memory and disks. Ceph already holds `storedTb`. */
function clusterOf({ architecture, disks, memory }: Option, storedTb = 0) {
  const lab = CLUSTERS[architecture];
  const hosts = lab.hosts.map((host) => {
    const listed = Array.from({ length: disks.count }, (_, at) => ({
      ...host.disks?.[0],
      device: `nvme${at}n1`,
      byId: `nvme-${at}`,
      serial: `${host.name}-${at}`,
      sizeBytes: Math.round(disks.sizeTb * 1e12),
    }));
    return host.role === 'pve' ? { ...host, disks: listed, memoryBytes: memory.totalGb * GIB } : host;
  });
  if (!lab.ceph) return { ...lab, hosts };
  const osds = hosts.flatMap((host) =>
    host.disks.map(({ device, sizeBytes }) => ({ host: host.name, device, sizeBytes })),
  );
  const stored = {
    pgCount: 1024,
    storedBytes: storedTb * 1e12,
    objects: Math.ceil((storedTb * 1e12) / 2 ** 22),
  };
  const pools = lab.ceph.pools.map((pool) =>
    pool.name === 'vm_nvme' ? { ...pool, ...stored, autoscale: 'off' } : pool,
  );
  return { ...lab, hosts, ceph: { ...lab.ceph, disks: osds, pools } };
}

function poolsOf({ architecture, disks }: Option) {
  const mirrors = Array.from(
    { length: disks.count / 2 },
    (_, at) => `mirror nvme${2 * at}n1 nvme${2 * at + 1}n1`,
  );
  return architecture === 'ceph' ? [] : [{ name: 'tank', vdevs: mirrors.join(' '), storage: 'vmdata' }];
}

/** The simulator stores a block at once, so the hours that `dd` would then take can be cut short. */
const write = (gib: number, volume = 'data') => [
  `PMX1# dd if=/dev/urandom of=/dev/zvol/tank/${volume} bs=${gib}G count=1 iflag=fullblock`,
  '@ key ctrl-c',
  'PMX1# sync',
];

describe('the listed disks', () => {
  const anyWorkload = workloads.map((workload) => needsOf(workload.vms, workload.memoryGb, workload.dataTb));

  it('hold the data and a replication’s snapshot within the fill of ZFS', async () => {
    await fc.assert(
      fc.property(anyWorkload, (needs) => {
        const [single] = planCluster(needs).options;
        const { play } = begin({ cluster: clusterOf(single), workload: { pools: poolsOf(single) } });
        const dataGib = gibOf(plannedDataTb(needs));
        const changedGib = Math.ceil((dataGib * needs.dailyChangePercent) / 100);
        play(`PMX1# zfs create -s -V ${2 * dataGib}G tank/data`, ...write(dataGib));
        play('PMX1# zfs snapshot tank/data@__replicate_101-0_1__', ...write(changedGib));
        const [used, free] = play('PMX1# zfs list -Hp -o used,avail tank')
          .trim()
          .split(/\s+/)
          .slice(-2)
          .map(Number);
        expect(used).toBeGreaterThanOrEqual((dataGib + changedGib) * GIB);
        expect(used / (used + free)).toBeLessThanOrEqual(needs.zfsFillPercent / 100);
        expect((used + free) / 1e12 / single.disks.usableTb).toBeCloseTo(1, 2);
      }),
      { numRuns: 25, endOnFailure: true },
    );
  });

  it('let Ceph heal a lost disk without a warning', async () => {
    await fc.assert(
      fc.property(anyWorkload, (needs) => {
        const ceph = planCluster(needs).options[2];
        const { play, simulation } = begin({ cluster: clusterOf(ceph, ceph.disks.neededTb) });
        play('@ fault pull-disk PMX1 nvme0n1', '@ advance 24h');
        const { world } = simulation;
        const used = [...usedBytesByOsd(Object.values(world.ceph)[0], world.kernel.nowMs).values()];
        const healed = used.slice(0, ceph.disks.count - 1).reduce((all, bytes) => all + bytes) / 1e12;
        expect(used).toHaveLength(3 * ceph.disks.count - 1);
        expect(healed / ceph.disks.neededTb).toBeCloseTo(1, 1);
        // The simulator has no balancer, so its fullest disk says nothing about a real one. Take the node's average.
        const fillPercent = (100 * healed) / ((ceph.disks.count - 1) * ceph.disks.sizeTb);
        expect(plusPercent(fillPercent, needs.cephImbalancePercent)).toBeLessThanOrEqual(
          needs.cephFillPercent,
        );
      }),
      { numRuns: 6, endOnFailure: true },
    );
  });
});

describe.each([
  ['a practice', needsOf(3, 24, 0.2, { rpoMinutes: 2 })],
  ['a factory', needsOf(12, 200, 6)],
  ['a larger company', needsOf(20, 480, 15, { rpoMinutes: 5 })],
])('when a server of %s is destroyed', (_name, needs) => {
  // The simulator has no line to the backup, so this one is faster than a restore.
  const { options, replication, restore } = planCluster({ ...needs, backupGigabits: 10 });
  const intervalMinutes = replication.schedule?.intervalMinutes ?? 0;

  /** Runs all VMs on PMX1, which fails `offsetS` after a replication is due. Returns the worst figures of any VM, in minutes. */
  function crash(option: Option, seed: number, offsetS: number) {
    const isCeph = option.architecture === 'ceph';
    const guests = idsOf(needs).map((id) => ({
      id,
      type: 'vm',
      name: `vm${id}`,
      memoryMib: Math.floor((needs.memoryGb * 1024) / needs.vms),
      storage: isCeph ? 'vm_nvme' : 'vmdata',
      diskGib: 32,
      ha: true,
      ...(!isCeph && { replication: { schedule: `*/${intervalMinutes}` } }),
    }));
    const { play, simulation } = begin({
      cluster: clusterOf(option),
      workload: { pools: poolsOf(option), guests },
      seed,
    });
    const { world } = simulation;
    const intervalMs = intervalMinutes * 60_000;
    play(`@ advance ${Math.floor((3 * intervalMs - (world.kernel.nowMs % intervalMs)) / 1000) + offsetS}s`);
    const sinceMs = world.kernel.nowMs;
    play('@ fault power-off PMX1', '@ advance 10m');
    const views = idsOf(needs).map((id) =>
      clientView(world, String(id), { sinceMs: sinceMs - 2 * intervalMs, untilMs: world.kernel.nowMs }),
    );
    return {
      downtime: Math.max(...views.map(downtimeMs)) / 60_000,
      loss: Math.max(...views.map(missingRecords)) / 60,
    };
  }

  it('a single server’s restore takes as long as planned', () => {
    // The backup lies on the same pool here, which therefore has to be larger.
    const [roomy] = planCluster({ ...needs, dataTb: 3 * needs.dataTb }).options;
    const { play, simulation } = begin({ cluster: clusterOf(roomy), workload: { pools: poolsOf(roomy) } });
    const gib = gibOf(restore.dataTb);
    /** Returns the minutes that the command takes. */
    const minutesOf = (command: string) => {
      const startMs = simulation.world.kernel.nowMs;
      play(`PMX1# ${command}`);
      while (simulation.world.tasks.PMX1?.length) play('@ advance 20s');
      return (simulation.world.kernel.nowMs - startMs) / 60_000;
    };
    play(
      'PMX1# pvesm add dir backup --path /tank/backup --content backup',
      `PMX1# qm create 101 --scsi0 vmdata:${gib}`,
    );
    play(...write(gib, 'vm-101-disk-0'));
    minutesOf('vzdump 101 --storage backup');
    const minutes = minutesOf('qmrestore /tank/backup/dump/*.vma 102 --storage vmdata');
    expect(minutes / (options[0].downtimeMinutes - needs.replacementHours * 60)).toBeCloseTo(1, 1);
  });

  it.each(options.slice(1))('$architecture is down and loses as planned', (option) => {
    const runs = [crash(option, 1, -1), crash(option, 2, 3)];
    for (const { downtime, loss } of runs) {
      expect(downtime).toBeLessThanOrEqual(option.downtimeMinutes);
      expect(downtime).toBeGreaterThan(0.6 * option.downtimeMinutes);
      expect(loss).toBeLessThanOrEqual(option.lossMinutes);
    }
    // The simulated guests write little, so their runs are shorter than planned.
    expect(Math.max(...runs.map(({ loss }) => loss))).toBeGreaterThanOrEqual(
      option.lossMinutes === 0 ? 0 : intervalMinutes - 0.1,
    );
  });
});
