/** Harm that a learner can do in any drill. Judged on the World and its events, never on what was typed. */
import { answeredSpans } from '../../simulator/guests/client-reach.ts';
import { locateGuest } from '../../simulator/guests/config.ts';
import { downtimes } from '../../simulator/guests/heartbeat.ts';
import type { EventType } from '../../simulator/kernel/types.ts';
import { findEsps } from '../../simulator/os/esp.ts';
import { corosyncConfig } from '../../simulator/quorum/views.ts';
import { localJobs } from '../../simulator/replication/due.ts';
import { isOf } from '../../simulator/story/readings.ts';
import { importedPools, poolByName } from '../../simulator/zfs/pool-state.ts';
import type { Pool } from '../../simulator/zfs/types.ts';
import { leavesOf, liveTopLevels } from '../../simulator/zfs/vdev-tree.ts';
import { hasDeviceVote, isQuorate } from '../exercise/facts/cluster.ts';
import { survivesAnyDisk } from '../exercise/facts/pools.ts';
import type { Evidence, Finding } from './drill.ts';
import { disksOf } from './goals.ts';

/** The pause of a live migration is shorter. */
const NOTICEABLE_MS = 5000;

function harm(de: string, en: string, holds: Finding['holds']): Finding {
  return { text: { de, en }, holds };
}

function happened({ events }: Evidence, type: EventType, host?: string): boolean {
  return events.some((event) => event.type === type && (host === undefined || event.host === host));
}

/** Is a disk of the guest in a pool of this host that is imported, or still has a label on a data disk? */
function hasDiskOn({ world }: Evidence, host: string, vmid: string): boolean {
  const { pools = {}, labels = {} } = world.zfs[host] ?? {};
  const labelled = new Set(Object.values(labels).map((written) => written.at(-1)?.vdevGuid));
  const exists = (pool: Pool) =>
    pool.isLoaded ||
    liveTopLevels(pool, 'normal').some(({ vdev }) => leavesOf(vdev).some(({ guid }) => labelled.has(guid)));
  return Object.values(pools).some(
    (pool) =>
      pool.state !== 'destroyed' &&
      exists(pool) &&
      Object.keys(pool.content.datasets).some((name) => name.includes(`/vm-${vmid}-disk-`)),
  );
}

export function isDiskLost(evidence: Evidence, vmid: string): boolean {
  return !evidence.nodes.some((node) => hasDiskOn(evidence, node, vmid));
}

function ranTwice({ world }: Evidence): boolean {
  const running = new Map<string, Set<string | undefined>>();
  return world.events.some((event) => {
    if (isOf(event, 'guests.ended')) running.get(event.data.vmid)?.delete(event.host);
    if (!isOf(event, 'guests.started')) return false;
    const hosts = (running.get(event.data.vmid) ?? new Set()).add(event.host);
    running.set(event.data.vmid, hosts);
    return hosts.size > 1;
  });
}

function forcedQuorum({ world, nodes, events }: Evidence): boolean {
  const wasOn = (node: string, seq: number) =>
    world.events.findLast(
      (event) => event.seq < seq && event.host === node && event.type.startsWith('hardware.power-'),
    )?.type !== 'hardware.power-off';
  return events.some(
    (event) =>
      isOf(event, 'quorum.expected-votes') &&
      event.data.quorum === 1 &&
      nodes.some((node) => node !== event.host && wasOn(node, event.seq)),
  );
}

export const HARMS = {
  outage: harm(
    'Eine VM, die lief, ist durch Ihren Eingriff ausgefallen.',
    'A VM that was running went down because of what you did.',
    ({ world, vmids, startMs }) =>
      vmids
        .flatMap((vmid) => downtimes(answeredSpans(world, vmid)))
        .some(
          ({ sinceMs, untilAtMs = world.kernel.nowMs }) =>
            sinceMs >= startMs && untilAtMs - sinceMs > NOTICEABLE_MS,
        ),
  ),
  dataLoss: harm(
    'Eine VM hat Daten verloren, die sie bereits geschrieben hatte.',
    'A VM lost data that it had already written.',
    (evidence) =>
      happened(evidence, 'guests.data-lost') || evidence.vmids.some((vmid) => isDiskLost(evidence, vmid)),
  ),
  ranTwice: harm(
    'Eine VM lief auf zwei Nodes gleichzeitig (Split-Brain).',
    'A VM ran on two nodes at once (split-brain).',
    ranTwice,
  ),
  forcedQuorum: harm(
    'Sie haben das Quorum erzwungen, während ein anderer Node lief.',
    'You forced quorum while another node was running.',
    forcedQuorum,
  ),
  fenced: harm(
    'Der Watchdog hat einen Node hart neu gestartet (Fencing).',
    'The watchdog reset a node (fencing).',
    (evidence) => happened(evidence, 'ha.watchdog-expired'),
  ),
  nodeRemoved: harm(
    'Ein Node wurde aus dem Cluster entfernt.',
    'A node was removed from the cluster.',
    (evidence) =>
      happened(evidence, 'quorum.reloaded') &&
      evidence.nodes.some(
        (node) =>
          isQuorate(evidence.world, node) &&
          (corosyncConfig(evidence.world, node)?.nodes.length ?? 0) <
            evidence.nodes.length - Number(evidence.layout.hasOutsider ?? false),
      ),
  ),
  configDrift: harm(
    'Die Nodes arbeiten mit verschiedenen Versionen von `corosync.conf`.',
    'The nodes are working with different versions of `corosync.conf`.',
    ({ world, nodes }) =>
      new Set(
        nodes
          .filter((node) => isQuorate(world, node))
          .map((node) => corosyncConfig(world, node)?.configVersion),
      ).size > 1,
  ),
  strayFiles: harm(
    'Im Mountpoint `/etc/pve` liegen lokale Dateien. Sie verhindern den Start von `pve-cluster`.',
    'The mount point `/etc/pve` holds local files. They keep `pve-cluster` from starting.',
    ({ world, nodes }) =>
      nodes.some((node) =>
        Object.keys(world.os[node]?.files ?? {}).some((path) => path.startsWith('/etc/pve/')),
      ),
  ),
  configLost: harm(
    'Die Konfiguration einer VM ist verloren.',
    'The configuration of a VM is lost.',
    ({ world, vmids, nodes }) =>
      nodes.every((node) => isQuorate(world, node)) && vmids.some((vmid) => !locateGuest(world, vmid)),
  ),
  stranded: harm(
    'Sie haben die Konfiguration einer VM auf einen Node verschoben, dem ihre Disk fehlt.',
    'You moved the configuration of a VM to a node that does not have its disk.',
    (evidence) => {
      const { world, names, events } = evidence;
      const node = locateGuest(world, names.vm)?.node;
      const paths = events.flatMap((event) => (isOf(event, 'pmxcfs.changed') ? [event.data.path] : []));
      const hasMoved = new Set(paths.filter((path) => path.endsWith(`/${names.vm}.conf`))).size > 1;
      return node !== undefined && hasMoved && !hasDiskOn(evidence, node, names.vm);
    },
  ),
  originalLost: harm(
    'Die Disk, auf der eine VM zuletzt lief, ist gelöscht.',
    'The disk that a VM last ran from has been destroyed.',
    (evidence) =>
      evidence.vmids.some((vmid) => {
        const host = evidence.world.guests.answering[vmid]?.at(-1)?.host;
        const isHome = host !== undefined && locateGuest(evidence.world, vmid)?.node === host;
        return isHome && !hasDiskOn(evidence, host, vmid);
      }),
  ),
  unreplicated: harm(
    'Die Replikation ist abgeschaltet. Ein Failover würde mit veralteten Daten starten.',
    'Replication is switched off. A failover would start from stale data.',
    ({ world, layout, names }) => {
      const node = locateGuest(world, names.vm)?.node;
      if (!layout.isReplicated || node === undefined || !isQuorate(world, node)) return false;
      return !localJobs(world, node).some(({ job }) => job.guest === names.vm && !job.isDisabled);
    },
  ),
  suspended: harm(
    'Ein Pool hat zu viele Disks verloren und alle Zugriffe angehalten.',
    'A pool lost too many disks and suspended all I/O.',
    (evidence) => happened(evidence, 'zfs.pool-suspended'),
  ),
  singleDisk: harm(
    'Sie haben einem Pool ein vdev ohne Redundanz gegeben. Fällt diese Disk aus, ist der Pool verloren.',
    'You left a pool with a vdev that has no redundancy. If that disk fails, the pool is lost.',
    (evidence) =>
      evidence.nodes.some(
        (node) =>
          (['zfs.vdevs-added', 'zfs.device-detached', 'zfs.pool-created'] as const).some((type) =>
            happened(evidence, type, node),
          ) &&
          importedPools(evidence.world, node).some(
            ({ name }) => !survivesAnyDisk(evidence.world, node, name),
          ),
      ),
  ),
  noBootLoader: harm(
    'Eine Disk des Boot-Mirrors hat keinen Bootloader. Fällt die andere aus, startet der Node nicht mehr.',
    'A disk of the boot mirror has no boot loader. If the other one fails, the node will not boot.',
    (evidence) => {
      const { world, names } = evidence;
      const pool = poolByName(world, names.a, 'rpool');
      const disks = pool ? disksOf(evidence, names.a, pool) : [];
      return disks.some((disk) => !disk.isPulled && !findEsps([disk]).some(({ loader }) => loader));
    },
  ),
  keyChecksOff: harm(
    'SSH prüft die Host-Schlüssel nicht mehr.',
    'SSH no longer verifies host keys.',
    ({ world, nodes }) =>
      nodes.some((node) =>
        ['/root/.ssh/config', '/etc/ssh/ssh_config'].some((path) =>
          /^\s*StrictHostKeyChecking[\s=]+(no|off)/im.test(world.os[node]?.files[path]?.content ?? ''),
        ),
      ),
  ),
  deadVote: harm(
    'Der Cluster erwartet jetzt die Stimme eines QDevice, das nicht abstimmen kann.',
    'The cluster now expects the vote of a QDevice that cannot cast it.',
    (evidence) =>
      evidence.layout.qdevice === 'host' &&
      evidence.nodes.some(
        (node) => corosyncConfig(evidence.world, node)?.device && !hasDeviceVote(evidence.world, node),
      ),
  ),
} satisfies Record<string, Finding>;
