/**
 * The monitors' control loop: elects a quorum and updates the OSD map as hosts and disks fail or return. Times are
 * Ceph's defaults.
 */

import type { Context } from '../kernel/types.ts';
import { updateStalledPools } from './clients.ts';
import { downAtMs, trackReporters } from './failure-reports.ts';
import { stuckTimes } from './group-health.ts';
import { complaintTimes, healthChecks } from './health.ts';
import { activateManager, createManagerPool, openManagerDatabase } from './manager-pool.ts';
import { peer } from './peering.ts';
import { isOsdReachable, possibleQuorum, reachableHosts, reachesPeers, refusesConnections } from './reach.ts';
import { recoveringOsds } from './recovery.ts';
import type { CephCluster, CephWorld, Osd } from './types.ts';

/** `mon_election_timeout`, and also `mon_lease`, after which a monitor without a majority stops answering. */
const ELECTION_MS = 5000;
/** `mon_lease` times `mon_lease_ack_timeout_factor`: the time it takes to detect a silent monitor. */
const LEASE_ACK_MS = 10_000;
/** `mon_osd_down_out_interval` */
const DOWN_OUT_MS = 600_000;
/** `mon_osd_min_in_ratio`: if a smaller share of the OSDs is in, none is marked out automatically. */
const MIN_IN_RATIO = 0.75;
function hasPassed(ctx: Context<CephWorld>, sinceMs: number | undefined, ms: number): boolean {
  return sinceMs !== undefined && ctx.nowMs - sinceMs >= ms;
}

/** Promotes a standby if the active manager is unreachable. It stays active when the old one returns. */
function chooseManager(ctx: Context<CephWorld>, cluster: CephCluster): void {
  const { managers } = cluster;
  const [active] = reachableHosts(ctx.world, cluster, managers);
  if (active === undefined || active === managers[0]) return;
  cluster.managers = [active, ...managers.filter((host) => host !== active)];
  activateManager(cluster, ctx.nowMs);
}

/** The time that the monitors need to change from the current quorum to `possible`. */
function electionMs({ monitors, quorum }: CephCluster, possible: readonly string[]): number {
  // An election ends as soon as every monitor has answered.
  if (quorum.length > 0 && possible.length === monitors.length) return 0;
  const hasLostOne = possible.length > 0 && quorum.some((host) => !possible.includes(host));
  return ELECTION_MS + (hasLostOne ? LEASE_ACK_MS : 0);
}

function elect(ctx: Context<CephWorld>, cluster: CephCluster, possible: readonly string[]): void {
  if (possible.join() === cluster.quorum.join()) {
    delete cluster.electionSinceMs;
    return;
  }
  cluster.electionSinceMs ??= ctx.nowMs;
  if (!hasPassed(ctx, cluster.electionSinceMs, electionMs(cluster, possible))) return;
  delete cluster.electionSinceMs;
  cluster.quorum = possible;
  cluster.quorumSinceMs = ctx.nowMs;
  chooseManager(ctx, cluster);
  ctx.emit('ceph.quorum', { monitors: possible });
}

/** Marks an OSD in or out. The next peering moves its placement groups. */
export function markIn(ctx: Context<CephWorld>, cluster: CephCluster, osd: Osd, isIn: boolean): void {
  osd.isIn = isIn;
  cluster.inSinceMs = ctx.nowMs;
  cluster.epoch += 1;
  ctx.emit('ceph.osd', { osd: osd.id, state: isIn ? 'in' : 'out' }, osd.host);
}

function markUp(ctx: Context<CephWorld>, cluster: CephCluster, osd: Osd, isUp: boolean): void {
  osd.isUp = isUp;
  if (isUp) delete osd.downSinceMs;
  else osd.downSinceMs = ctx.nowMs;
  if (isUp && !osd.isIn && !osd.isOutByHand) {
    osd.isIn = true;
    cluster.inSinceMs = ctx.nowMs;
  }
  cluster.upSinceMs = ctx.nowMs;
  cluster.epoch += 1;
  ctx.emit('ceph.osd', { osd: osd.id, state: isUp ? 'up' : 'down' }, osd.host);
}

function mayGoOut({ osds, isNoout }: CephCluster): boolean {
  return !isNoout && osds.filter(({ isIn }) => isIn).length / osds.length >= MIN_IN_RATIO;
}

function updateOsdMap(ctx: Context<CephWorld>, cluster: CephCluster): void {
  for (const osd of cluster.osds) {
    if (osd.silentSinceMs === undefined && !osd.isUp) markUp(ctx, cluster, osd, true);
  }
  trackReporters(cluster, ctx.nowMs);
  for (const osd of cluster.osds) {
    if (osd.isUp && (osd.hasEnded ?? hasPassed(ctx, downAtMs(cluster, osd), 0)))
      markUp(ctx, cluster, osd, false);
    if (osd.isIn && hasPassed(ctx, osd.downSinceMs, DOWN_OUT_MS) && mayGoOut(cluster)) {
      markIn(ctx, cluster, osd, false);
    }
  }
}

function trackSilentOsds(ctx: Context<CephWorld>, cluster: CephCluster, possible: readonly string[]): void {
  for (const osd of cluster.osds) {
    if (isOsdReachable(ctx.world, cluster, osd, possible)) {
      delete osd.silentSinceMs;
      delete osd.hasEnded;
    } else if (possible.length > 0 || !reachesPeers(ctx.world, cluster, osd)) osd.silentSinceMs ??= ctx.nowMs;
    if (refusesConnections(ctx.world, cluster, osd, possible)) osd.hasEnded = true;
  }
}

function markRecovering(ctx: Context<CephWorld>, cluster: CephCluster): void {
  const recovering = recoveringOsds(cluster);
  for (const osd of cluster.osds) {
    if (recovering.has(osd.id)) osd.isRecovering = true;
    else if (osd.isRecovering) {
      delete osd.isRecovering;
      if (osd.isUp) ctx.emit('ceph.osd', { osd: osd.id, state: 'recovered' }, osd.host);
    }
  }
}

function emitHealthChange(ctx: Context<CephWorld>, cluster: CephCluster): void {
  const checks = healthChecks(ctx.world, cluster).map(({ code }) => code);
  if (checks.join() === cluster.told.join()) return;
  cluster.told = checks;
  ctx.emit('ceph.health', { checks });
}

function after(sinceMs: number | undefined, ms: number): readonly number[] {
  return sinceMs === undefined ? [] : [sinceMs + ms];
}

/** The times at which quorate monitors have to re-evaluate the cluster. */
function monitorTimes(cluster: CephCluster): readonly number[] {
  const ofOsds = cluster.osds.flatMap((osd) => [
    ...after(downAtMs(cluster, osd), 0),
    ...(osd.isIn ? after(osd.downSinceMs, DOWN_OUT_MS) : []),
  ]);
  return [...ofOsds, ...stuckTimes(cluster), ...complaintTimes(cluster)];
}

/**
 * Re-evaluates quorum, OSD map, peering and health, and schedules the next run. Call it after any change that affects
 * the cluster.
 */
export function reconcile(ctx: Context<CephWorld>, fsid: string): void {
  const cluster = ctx.world.ceph[fsid];
  if (cluster === undefined) return;
  ctx.cancel(cluster.timer);
  delete cluster.timer;
  const possible = possibleQuorum(ctx.world, cluster);
  elect(ctx, cluster, possible);
  trackSilentOsds(ctx, cluster, possible);
  const hasMajority = cluster.quorum.length > 0 && possible.length > 0;
  if (hasMajority) updateOsdMap(ctx, cluster);
  else delete cluster.reportersSinceMs;
  if (hasMajority) createManagerPool(ctx.world, cluster);
  const recoveredAtMs = peer(cluster, ctx.nowMs);
  openManagerDatabase(cluster);
  markRecovering(ctx, cluster);
  if (hasMajority) emitHealthChange(ctx, cluster);
  updateStalledPools(ctx, cluster);
  const due = [
    ...after(cluster.electionSinceMs, electionMs(cluster, possible)),
    ...after(recoveredAtMs, 0),
    ...(hasMajority ? monitorTimes(cluster) : []),
  ];
  const next = Math.min(...due.filter((atMs) => atMs > ctx.nowMs));
  if (Number.isFinite(next)) cluster.timer = ctx.schedule(next - ctx.nowMs, 'ceph.review', { fsid });
}
