import type { World } from '#simulator/cluster.ts';
import { PROCESSORS } from '#simulator/hardware/processors.ts';
import { rootSpace } from '#simulator/os/files/local-space.ts';
import { memoryOf } from '../programs/processes/memory.ts';
import { webFingerprint } from '../programs/pvecm/certificate.ts';
import { unitUsage } from '../programs/systemd/unit-usage.ts';
import { guestsOfNode } from './guests.ts';
import { type ClusterNode, hasRecentStatus, isReportingStatus, nodesSeenBy } from './membership.ts';

/** A row of `/nodes`. Sizes are in bytes and times in seconds. Usage fields are absent if the node is not reporting. */
export type NodeRow = {
  readonly id: string;
  readonly type: 'node';
  readonly node: string;
  readonly status: 'online' | 'offline' | 'unknown';
  /** CPU usage as a fraction of all processors. */
  readonly cpu?: number;
  readonly maxcpu?: number;
  readonly mem?: number;
  readonly maxmem?: number;
  readonly disk?: number;
  readonly maxdisk?: number;
  readonly uptime?: number;
  /** Subscription level; always empty in the simulation. */
  readonly level?: string;
  readonly ssl_fingerprint?: string;
};

/** CPU usage from 0 to 1: the services' average since boot plus the guests' current load. */
export function processorLoad(world: World, node: string): number {
  const os = world.os[node];
  if (os === undefined) return 0;
  const units = Object.values(os.units).filter(({ pid }) => pid !== undefined);
  const spentMs = units.reduce((sum, unit) => sum + unitUsage(world, node, unit).cpuMs, 0);
  const services = spentMs / Math.max(1, world.kernel.nowMs - os.upSinceMs);
  const all = [...guestsOfNode(world, node, 'qemu'), ...guestsOfNode(world, node, 'lxc')];
  const guests = all.reduce((sum, { cpu, cpus }) => sum + cpu * cpus, 0);
  return Math.min(1, (services + guests) / PROCESSORS);
}

function statusOf(world: World, node: ClusterNode): NodeRow['status'] {
  if (!node.isOnline) return 'offline';
  return isReportingStatus(world, node) || hasRecentStatus(world, node) ? 'online' : 'unknown';
}

function nodeRow(world: World, node: ClusterNode): NodeRow {
  const { name } = node;
  const status = statusOf(world, node);
  const about = { id: `node/${name}`, type: 'node' as const, node: name, status };
  const ssl_fingerprint = webFingerprint(world, name);
  if (!isReportingStatus(world, node)) return { ...about, ssl_fingerprint };
  const { used, total } = memoryOf(world, name);
  const { usedBytes, freeBytes } = rootSpace(world, name);
  return {
    ...about,
    cpu: processorLoad(world, name),
    maxcpu: PROCESSORS,
    mem: used,
    maxmem: total,
    disk: usedBytes,
    maxdisk: usedBytes + freeBytes,
    uptime: Math.floor((world.kernel.nowMs - (world.os[name]?.upSinceMs ?? 0)) / 1000),
    level: '',
    ssl_fingerprint,
  };
}

/** Lists the cluster's nodes as this host sees them, sorted by name. */
export function nodeRows(world: World, host: string): NodeRow[] {
  return nodesSeenBy(world, host).map((node) => nodeRow(world, node));
}
