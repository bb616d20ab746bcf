/** A small Ceph cluster after a sequence of events. Placement and PG states are the simulator's; recovery is instant. */
import { downAtMs, trackReporters } from '#simulator/ceph/failure-reports.ts';
import { type GroupState, groupStates, ioState } from '#simulator/ceph/groups.ts';
import { peer } from '#simulator/ceph/peering.ts';
import { buildCephCluster } from '#simulator/ceph/spec.ts';
import type { CephCluster, Osd } from '#simulator/ceph/types.ts';
import { textSeed } from '#simulator/kernel/random.ts';

const PG_COUNT = 8;
export const POOL_SIZE = 3;
const MONITORS = 3;
/** Placement depends on the pool's ID. This one spreads the few PGs evenly. */
const POOL_ID = 7;
/** The time that the model allows for the monitors to mark an unresponsive OSD down. */
export const GRACE_SECONDS = 30;
/** Ceph's defaults: `mon_osd_down_out_interval` and `mon_osd_min_in_ratio`. */
export const OUT_SECONDS = 600;
const MIN_IN_RATIO = 0.75;

export interface CephLayout {
  readonly nodes: number;
  readonly osdsPerNode: number;
  readonly minSize: number;
}

/** A host or the disk of an OSD. */
export type CephPart = `PMX${number}` | `osd${number}`;

/**
 * An event in the model: a host or OSD fails or returns, the heartbeat grace period passes (`grace`), or the down-out
 * interval passes (`wait`).
 */
export type CephEvent = CephPart | 'grace' | 'wait';

export interface CephState {
  readonly cluster: CephCluster;
  readonly failed: readonly CephPart[];
  readonly groups: readonly GroupState[];
  readonly runningNodes: number;
  readonly runningMonitors: number;
  /** The fewest running OSDs that any PG has. */
  readonly copies: number;
  readonly io: ReturnType<typeof ioState>;
}

export const hostsOf = (nodes: number) => Array.from({ length: nodes }, (_, at) => `PMX${at + 1}` as const);

export const majorityOf = (count: number) => Math.floor(count / 2) + 1;

/** The PG of the object with this number in a VM's disk. */
export const groupOfObject = (object: number) => (textSeed(`rbd_data.${object}`) >>> 0) % PG_COUNT;

function build({ nodes, osdsPerNode, minSize }: CephLayout): CephCluster {
  const hosts = hostsOf(nodes);
  const disk = (host: string) => ({ host, device: '', sizeBytes: 2 ** 40 });
  const contents = { objects: PG_COUNT, storedBytes: 0, writtenObjectsPerSecond: 1 };
  const rule = { size: POOL_SIZE, minSize, pgCount: PG_COUNT };
  const cluster = buildCephCluster({
    fsid: '',
    network: '',
    monitors: hosts.slice(0, MONITORS).map((host) => ({ host, address: '' })),
    disks: hosts.flatMap((host) => Array.from({ length: osdsPerNode }, () => disk(host))),
    pools: [{ name: 'vm_nvme', application: 'rbd', autoscale: 'off', ...rule, ...contents }],
  });
  return { ...cluster, pools: cluster.pools.map((pool) => ({ ...pool, id: POOL_ID })) };
}

const isSilent = (osd: Osd) => osd.silentSinceMs !== undefined;

/** Runs peering until recovery is complete. The model's clock ignores the time that this takes. */
function recover(cluster: CephCluster): void {
  let nextMs: number | undefined = cluster.peeredAtMs + 1;
  while (nextMs !== undefined) nextMs = peer(cluster, nextMs);
}

/** Updates the OSD map, which takes a majority of the monitors. */
function updateMap(cluster: CephCluster, failed: ReadonlySet<string>, nowMs: number): void {
  const monitors = cluster.monitors.map(({ host }) => host).filter((host) => !failed.has(host));
  const quorum = monitors.length >= majorityOf(MONITORS) ? monitors : [];
  if (quorum.join() !== cluster.quorum.join()) Object.assign(cluster, { quorum, quorumSinceMs: nowMs });
  for (const osd of cluster.osds) {
    if (failed.has(osd.host) || failed.has(`osd${osd.id}`)) osd.silentSinceMs ??= nowMs;
    else if (quorum.length > 0) {
      delete osd.silentSinceMs;
      Object.assign(osd, { isUp: true, isIn: true });
    }
  }
  trackReporters(cluster, nowMs);
  for (const osd of quorum.length > 0 ? cluster.osds.filter(isSilent) : []) {
    // A running host refuses connections to a dead OSD, so it is marked down without waiting for heartbeats.
    if (!failed.has(osd.host) || nowMs >= (downAtMs(cluster, osd) ?? 0)) osd.isUp = false;
  }
  recover(cluster);
}

function markOut(cluster: CephCluster): void {
  if (cluster.quorum.length === 0) return;
  for (const osd of cluster.osds) {
    const inRatio = cluster.osds.filter(({ isIn }) => isIn).length / cluster.osds.length;
    if (!osd.isUp && inRatio >= MIN_IN_RATIO) osd.isIn = false;
  }
  recover(cluster);
}

/** Returns the cluster's state after the events. Consecutive failures are at least the grace period apart. */
export function cephAfter(layout: CephLayout, events: readonly CephEvent[]): CephState {
  const cluster = build(layout);
  const failed = new Set<CephPart>();
  let nowMs = 0;
  updateMap(cluster, failed, nowMs);
  for (const event of events) {
    nowMs += 1000 * (event === 'wait' ? OUT_SECONDS : GRACE_SECONDS);
    updateMap(cluster, failed, nowMs);
    if (event === 'wait') markOut(cluster);
    if (event === 'wait' || event === 'grace') continue;
    if (!failed.delete(event)) failed.add(event);
    updateMap(cluster, failed, nowMs);
  }
  const groups = groupStates(cluster);
  const running = cluster.osds.filter((osd) => !isSilent(osd)).map(({ id }) => id);
  const hosts: readonly string[] = hostsOf(layout.nodes).filter((host) => !failed.has(host));
  return {
    cluster,
    failed: [...failed],
    groups,
    runningNodes: hosts.length,
    runningMonitors: cluster.monitors.filter(({ host }) => hosts.includes(host)).length,
    copies: Math.min(...groups.map(({ osds }) => osds.filter(({ id }) => running.includes(id)).length)),
    io: ioState(cluster),
  };
}
