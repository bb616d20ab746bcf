/** Ceph's health checks, with upstream's wording and order (Monitor, OSDMap::check_health, PGMap). */
import { DETECTION_MS, reporters } from './failure-reports.ts';
import { offlineFileSystems } from './file-system.ts';
import { groupChecks } from './group-health.ts';
import { reachableHosts } from './reach.ts';
import type { CephCluster, CephWorld, HealthCheck, Osd } from './types.ts';

/** `osd_op_complaint_time` */
const COMPLAINT_MS = 30_000;
/** `osd_pool_default_size` */
const DEFAULT_SIZE = 3;

function missingManager(world: CephWorld, cluster: CephCluster): HealthCheck[] {
  const isThere = reachableHosts(world, cluster, cluster.managers).length > 0;
  return isThere ? [] : [{ code: 'MGR_DOWN', summary: 'no active mgr', details: [] }];
}

function missingMonitors({ monitors, quorum }: CephCluster): HealthCheck[] {
  const missing = monitors.flatMap(({ host, address }, rank) =>
    quorum.includes(host)
      ? []
      : [
          `mon.${host} (rank ${rank}) addr [v2:${address}:3300/0,v1:${address}:6789/0] is down (out of quorum)`,
        ],
  );
  const summary = `${missing.length}/${monitors.length} mons down, quorum ${quorum.join()}`;
  return missing.length > 0 ? [{ code: 'MON_DOWN', summary, details: missing }] : [];
}

function downOsds({ osds }: CephCluster): HealthCheck[] {
  const down = osds.filter(({ isUp, isIn }) => isIn && !isUp);
  if (down.length === 0) return [];
  const isGone = (own: readonly Osd[]) => own.every(({ isUp }) => !isUp);
  const hosts = [...Map.groupBy(osds, ({ host }) => host)].filter(
    ([host, own]) => isGone(own) && down.some((osd) => osd.host === host),
  );
  const onHosts = hosts.reduce((sum, [, own]) => sum + own.length, 0);
  const osdCheck: HealthCheck = {
    code: 'OSD_DOWN',
    summary: `${down.length} osds down`,
    details: down.map(({ id, host }) => `osd.${id} (root=default,host=${host}) is down`),
  };
  const hostCheck: HealthCheck = {
    code: 'OSD_HOST_DOWN',
    summary: `${hosts.length} host${hosts.length === 1 ? '' : 's'} (${onHosts} osds) down`,
    details: hosts.map(([host, own]) => `host ${host} (root=default) (${own.length} osds) is down`),
  };
  const rootCheck: HealthCheck = {
    code: 'OSD_ROOT_DOWN',
    summary: `1 root (${osds.length} osds) down`,
    details: [`root default (${osds.length} osds) is down`],
  };
  return [osdCheck, ...(hosts.length > 0 ? [hostCheck] : []), ...(isGone(osds) ? [rootCheck] : [])];
}

/** The arrival times of the failure reports that still need confirmation from a second host. */
function openReports(cluster: CephCluster): readonly number[] {
  return cluster.osds.flatMap(({ isUp, silentSinceMs }) =>
    isUp && silentSinceMs !== undefined
      ? reporters(cluster).map(() => Math.max(silentSinceMs, cluster.quorumSinceMs) + DETECTION_MS)
      : [],
  );
}

/** The times at which the open failure reports count as slow ops. */
export function complaintTimes(cluster: CephCluster): readonly number[] {
  return openReports(cluster).map((atMs) => atMs + COMPLAINT_MS);
}

function slowOps({ kernel: { nowMs } }: CephWorld, cluster: CephCluster): HealthCheck[] {
  const slow = openReports(cluster).filter((atMs) => nowMs - atMs >= COMPLAINT_MS);
  if (slow.length === 0) return [];
  const seconds = Math.floor((nowMs - Math.min(...slow)) / 1000);
  const summary = `${slow.length} slow ops, oldest one blocked for ${seconds} sec, mon.${cluster.quorum[0]} has slow ops`;
  return [{ code: 'SLOW_OPS', summary, details: [] }];
}

function flagChecks({ isNoout }: CephCluster): HealthCheck[] {
  const summary = 'noout flag(s) set';
  return isNoout ? [{ code: 'OSDMAP_FLAGS', summary, details: [] }] : [];
}

function tooFewOsds({ osds }: CephCluster): HealthCheck[] {
  const summary = `OSD count ${osds.length} < osd_pool_default_size ${DEFAULT_SIZE}`;
  return osds.length < DEFAULT_SIZE ? [{ code: 'TOO_FEW_OSDS', summary, details: [summary] }] : [];
}

function fileSystemsWithoutServer(world: CephWorld, cluster: CephCluster): HealthCheck[] {
  const names = offlineFileSystems(world, cluster);
  if (names.length === 0) return [];
  const subject = names.length === 1 ? '1 filesystem is' : `${names.length} filesystems are`;
  const offline = names.map((name) => `fs ${name} is offline because no MDS is active for it.`);
  return [
    {
      code: 'FS_DEGRADED',
      summary: `${subject} degraded`,
      details: names.map((name) => `fs ${name} is degraded`),
    },
    { code: 'MDS_ALL_DOWN', isError: true, summary: `${subject} offline`, details: offline },
  ];
}

/** The overall status: `HEALTH_OK`, `HEALTH_WARN` or `HEALTH_ERR`. */
export function healthStatus(checks: readonly HealthCheck[]): string {
  if (checks.some(({ isError }) => isError)) return 'HEALTH_ERR';
  return checks.length > 0 ? 'HEALTH_WARN' : 'HEALTH_OK';
}

/** The failing health checks. An empty list means `HEALTH_OK`. */
export function healthChecks(world: CephWorld, cluster: CephCluster): readonly HealthCheck[] {
  return [
    ...fileSystemsWithoutServer(world, cluster),
    ...missingManager(world, cluster),
    ...missingMonitors(cluster),
    ...flagChecks(cluster),
    ...downOsds(cluster),
    ...groupChecks(world, cluster),
    ...slowOps(world, cluster),
    ...tooFewOsds(cluster),
  ];
}
