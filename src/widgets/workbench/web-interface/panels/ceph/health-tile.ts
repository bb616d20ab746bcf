import type { Viewer } from '#course/web-interface/action.ts';
import { configuredCluster, reachableCluster } from '#course/web-interface/actions/ceph/state.ts';
import { healthChecks, healthStatus } from '#simulator/ceph/on-demand.ts';
import type { HealthCheck } from '#simulator/ceph/types.ts';
import type { Mark } from '../../marks.ts';
import type { Tile } from '../../panel.ts';

const MARKS: Readonly<Record<string, Mark>> = { HEALTH_OK: 'online', HEALTH_WARN: 'warning' };

export function healthTile(title: string, checks: readonly HealthCheck[]): Tile {
  const status = healthStatus(checks);
  return { title, mark: MARKS[status] ?? 'error', text: status };
}

/** The Ceph health tile of Datacenter > Summary; undefined if Ceph is not configured. */
export function cephTile({ world, host }: Viewer): Tile | undefined {
  if (!configuredCluster({ world, node: host })) return undefined;
  const cluster = reachableCluster({ world, node: host });
  return cluster
    ? healthTile('Ceph', healthChecks(world, cluster))
    : { title: 'Ceph', mark: 'unknown', text: 'HEALTH_UNKNOWN' };
}
