/** Creates and removes Ceph monitors, managers and metadata servers. */

import type { Context } from '../kernel/types.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { CEPH_CONF, cephConfigText } from './config.ts';
import { activateManager } from './manager-pool.ts';
import { reconcile } from './reconcile.ts';
import type { CephCluster, CephWorld, Monitor } from './types.ts';

/** The monitor's IPv4 address as a number, which determines its rank. */
function rankOf({ address }: Monitor): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

/** Updates `mon_host` in ceph.conf to list the current monitors. */
function writeAddresses(ctx: Context<CephWorld>, cluster: CephCluster, host: string): void {
  const line = `\tmon_host = ${cluster.monitors.map(({ address }) => address).join(' ')}\n`;
  const without = (cephConfigText(ctx.world, host) ?? '').replace(/^\tmon_host = .*\n/m, '');
  const text = without.replace(/^(?=\tms_bind_ipv4)/m, line);
  commitFile(ctx, host, CEPH_CONF, text, text);
}

/** Adds a monitor. The first monitor also gets a manager. */
export function createMonitor(ctx: Context<CephWorld>, cluster: CephCluster, monitor: Monitor): void {
  const { host } = monitor;
  if (cluster.monitors.length === 0) cluster.managers = [host];
  cluster.monitors = [...cluster.monitors, monitor].sort((a, b) => rankOf(a) - rankOf(b));
  writeAddresses(ctx, cluster, host);
  reconcile(ctx, cluster.fsid);
}

/** Removes a host's monitor. Quorum then requires a majority of the remaining ones. */
export function removeMonitor(ctx: Context<CephWorld>, cluster: CephCluster, host: string): void {
  cluster.monitors = cluster.monitors.filter((monitor) => monitor.host !== host);
  cluster.quorum = cluster.quorum.filter((other) => other !== host);
  cluster.quorumSinceMs = ctx.nowMs;
  writeAddresses(ctx, cluster, host);
  reconcile(ctx, cluster.fsid);
}

/** Adds a metadata server, which is on standby until a file system needs it. */
export function createMetadataServer(ctx: Context<CephWorld>, cluster: CephCluster, host: string): void {
  cluster.metadataServers = [...cluster.metadataServers, host];
  reconcile(ctx, cluster.fsid);
}

export function removeMetadataServer(ctx: Context<CephWorld>, cluster: CephCluster, host: string): void {
  cluster.metadataServers = cluster.metadataServers.filter((other) => other !== host);
  reconcile(ctx, cluster.fsid);
}

/** Adds a manager, which is on standby if another one exists. */
export function createManager(ctx: Context<CephWorld>, cluster: CephCluster, host: string): void {
  if (cluster.managers.length === 0) activateManager(cluster, ctx.nowMs);
  cluster.managers = [...cluster.managers, host];
  reconcile(ctx, cluster.fsid);
}

/** Removes a manager. If it was the active one, the next takes over. */
export function removeManager(ctx: Context<CephWorld>, cluster: CephCluster, host: string): void {
  if (cluster.managers[0] === host) activateManager(cluster, ctx.nowMs);
  cluster.managers = cluster.managers.filter((other) => other !== host);
  reconcile(ctx, cluster.fsid);
}
