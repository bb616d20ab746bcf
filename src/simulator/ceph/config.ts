/** Reads and writes `/etc/pve/ceph.conf`, which identifies the Ceph cluster of a node. */
import { runningPmxcfs } from '../pmxcfs/cluster-status.ts';
import { entryAt } from '../pmxcfs/database.ts';
import type { CephCluster, CephWorld } from './types.ts';

/** The path of ceph.conf, relative to `/etc/pve`. */
export const CEPH_CONF = 'ceph.conf';

interface ConfigValues {
  readonly fsid: string;
  /** Public network in CIDR form. */
  readonly network: string;
  readonly size: number;
  readonly minSize: number;
  readonly monitorAddresses: readonly string[];
}

/** The file as `pveceph init` writes it. */
export function formatCephConfig({ fsid, network, size, minSize, monitorAddresses }: ConfigValues): string {
  const settings = [
    'auth_client_required = cephx',
    'auth_cluster_required = cephx',
    'auth_service_required = cephx',
    `cluster_network = ${network}`,
    `fsid = ${fsid}`,
    'mon_allow_pool_delete = true',
    ...(monitorAddresses.length > 0 ? [`mon_host = ${monitorAddresses.join(' ')}`] : []),
    'ms_bind_ipv4 = true',
    'ms_bind_ipv6 = false',
    `osd_pool_default_min_size = ${minSize}`,
    `osd_pool_default_size = ${size}`,
    `public_network = ${network}`,
  ];
  const client = 'keyring = /etc/pve/priv/$cluster.$name.keyring';
  return `[global]\n${settings.map((line) => `\t${line}\n`).join('')}\n[client]\n\t${client}\n`;
}

/** The text of a node's ceph.conf; undefined when it has none. */
export function cephConfigText(world: CephWorld, host: string): string | undefined {
  return entryAt(runningPmxcfs(world, host)?.pmxcfs.database, CEPH_CONF)?.content;
}

/** The default number of replicas of a pool. */
export function defaultSize(world: CephWorld, host: string): number {
  const text = cephConfigText(world, host) ?? '';
  return Number(/^\s*osd_pool_default_size\s*=\s*(\d+)/m.exec(text)?.[1]) || 3;
}

/** The default `min_size` for a pool with `size` replicas. */
export function defaultMinSize(world: CephWorld, host: string, size: number): number {
  const text = cephConfigText(world, host) ?? '';
  const [, configured = '0'] = /^\s*osd_pool_default_min_size\s*=\s*(\d+)/m.exec(text) ?? [];
  return configured === '0' ? size - Math.floor(size / 2) : Math.min(Number(configured), size);
}

/** The cluster that a node's ceph.conf names. */
export function cephClusterOf(world: CephWorld, host: string): CephCluster | undefined {
  const [, fsid = ''] = /^\s*fsid\s*=\s*(\S+)/m.exec(cephConfigText(world, host) ?? '') ?? [];
  return world.ceph[fsid];
}
