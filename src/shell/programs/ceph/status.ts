/** `ceph -s` and `ceph health`. */
import { ageOf } from '#simulator/ceph/age.ts';
import { RECOVERY_OBJECTS_PER_SECOND } from '#simulator/ceph/copies.ts';
import { offlineFileSystems } from '#simulator/ceph/file-system.ts';
import { copiesText } from '#simulator/ceph/group-health.ts';
import { groupStates, ioState } from '#simulator/ceph/groups.ts';
import { healthChecks, healthStatus } from '#simulator/ceph/health.ts';
import { reachableHosts } from '#simulator/ceph/reach.ts';
import { totalBytes, usedBytes } from '#simulator/ceph/space.ts';
import type { CephCluster, CephWorld } from '#simulator/ceph/types.ts';
import { formatCephBytes, formatCephCount } from './numbers.ts';

const OBJECT_BYTES = 4 * 2 ** 20;
/** The indentation of the values in the `data` section. */
const VALUE_COLUMN = ' '.repeat(13);

function section(title: string, lines: readonly string[]): string {
  return `  ${title}:\n${lines.map((line) => `    ${line}\n`).join('')}\n`;
}

function monitorLine({ monitors, quorum }: CephCluster, age: string): string {
  const missing = monitors.map(({ host }) => host).filter((host) => !quorum.includes(host));
  const out = missing.length > 0 ? `, out of quorum: ${missing.join(', ')}` : '';
  return `mon: ${monitors.length} daemons, quorum ${quorum.join()} (age ${age})${out}`;
}

function managerLine(managers: readonly string[], age: string): string {
  const [active, ...standbys] = managers;
  if (active === undefined) return 'mgr: no daemons active';
  return `mgr: ${active}(active, since ${age})${standbys.length > 0 ? `, standbys: ${standbys.join(', ')}` : ''}`;
}

/** Formats the OSD counts, e.g. `3 osds: 3 up (since 8m), 3 in (since 8m)`. */
function osdCounts({ kernel }: CephWorld, { osds, upSinceMs, inSinceMs }: CephCluster): string {
  if (osds.length === 0) return '0 osds: 0 up, 0 in';
  const ageSince = (ms: number) => ageOf(kernel.nowMs - ms);
  const up = osds.filter(({ isUp }) => isUp).length;
  const inside = osds.filter(({ isIn }) => isIn).length;
  return `${osds.length} osds: ${up} up (since ${ageSince(upSinceMs)}), ${inside} in (since ${ageSince(inSinceMs)})`;
}

/** The state of the OSD map: the counts, followed by a line with its flags if one is set. */
export function osdSummary(world: CephWorld, cluster: CephCluster, withEpoch: boolean): readonly string[] {
  const remapped = groupStates(cluster).filter(({ flags }) => flags.includes('remapped')).length;
  const parts = [
    osdCounts(world, cluster),
    ...(withEpoch ? [`epoch: e${cluster.epoch}`] : []),
    ...(remapped > 0 ? [`${remapped} remapped pgs`] : []),
  ];
  return [parts.join('; '), ...(cluster.isNoout ? ['flags noout'] : [])];
}

/** The `mds:` line. Each file system needs one metadata server; the others are standbys. */
function metadataLine(needed: number, running: number): string {
  const up = Math.min(needed, running);
  return `mds: ${up}/${needed} daemons up${running > up ? `, ${running - up} standby` : ''}`;
}

function volumesLine(world: CephWorld, cluster: CephCluster): string {
  const { length } = cluster.fileSystems;
  const failed = offlineFileSystems(world, cluster).length;
  return `volumes: ${length - failed}/${length} healthy${failed > 0 ? `, ${failed} failed` : ''}`;
}

function services(world: CephWorld, cluster: CephCluster): readonly string[] {
  const ageSince = (ms: number) => ageOf(world.kernel.nowMs - ms);
  const servers = reachableHosts(world, cluster, cluster.metadataServers).length;
  return [
    monitorLine(cluster, ageSince(cluster.quorumSinceMs)),
    managerLine(reachableHosts(world, cluster, cluster.managers), ageSince(cluster.managerSinceMs)),
    ...(cluster.metadataServers.length > 0 ? [metadataLine(cluster.fileSystems.length, servers)] : []),
    ...osdSummary(world, cluster, false).map((line, at) => `${at === 0 ? 'osd:' : '    '} ${line}`),
  ];
}

/** The lines about placement groups: what is wrong with them, then how many are in which state. */
function groupLines(world: CephWorld, cluster: CephCluster): readonly string[] {
  const groups = groupStates(cluster);
  if (groups.length === 0) return [''];
  const unknown = groups.filter(({ record }) => record === undefined).length;
  const inactive = groups.filter(({ flags }) => !flags.includes('active')).length - unknown;
  const share = (count: number, word: string) =>
    count > 0 ? `${((100 * count) / groups.length).toFixed(3)}% pgs ${word}` : [];
  const counts = [...Map.groupBy(groups, ({ state }) => state)]
    .map(([state, own]) => ({ state, count: own.length }))
    .sort((a, b) => b.count - a.count);
  const width = String(counts[0]?.count ?? 0).length;
  return [
    share(unknown, 'unknown'),
    share(inactive, 'not active'),
    copiesText(world, cluster, 'degraded') ?? [],
    copiesText(world, cluster, 'misplaced') ?? [],
    ...counts.map(({ state, count }) => `${String(count).padEnd(width)} ${state}`),
  ].flat();
}

function data(world: CephWorld, cluster: CephCluster): readonly string[] {
  const { pools, fileSystems } = cluster;
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
  const groups = sum(pools.map(({ pgCount }) => pgCount));
  const whole = totalBytes(cluster);
  const used = usedBytes(cluster, world.kernel.nowMs);
  const [first = '', ...others] = groupLines(world, cluster);
  return [
    ...(fileSystems.length > 0 ? [volumesLine(world, cluster)] : []),
    `pools:   ${pools.length} pools, ${groups} pgs`,
    `objects: ${formatCephCount(sum(pools.map(({ objects }) => objects)))} objects, ${formatCephBytes(sum(pools.map(({ storedBytes }) => storedBytes)))}`,
    `usage:   ${formatCephBytes(used)} used, ${formatCephBytes(whole - used)} / ${formatCephBytes(whole)} avail`,
    `pgs:     ${first}`.trimEnd(),
    ...others.map((line) => VALUE_COLUMN.slice(4) + line),
  ];
}

function traffic(cluster: CephCluster): readonly string[] {
  const written = cluster.pools.reduce((sum, pool) => sum + pool.writtenObjectsPerSecond, 0);
  const recovering = Object.values(cluster.groups).flatMap(({ receivers }) => receivers).length;
  const recovered = recovering * RECOVERY_OBJECTS_PER_SECOND;
  return [
    ...(written > 0 && ioState(cluster) === 'flows'
      ? [
          `client:   ${formatCephBytes(written * OBJECT_BYTES)}/s wr, 0 op/s rd, ${formatCephCount(written)} op/s wr`,
        ]
      : []),
    ...(recovered > 0
      ? [`recovery: ${formatCephBytes(recovered * OBJECT_BYTES)}/s, ${recovered} objects/s`]
      : []),
  ];
}

/** Output of `ceph -s`. */
export function statusText(world: CephWorld, cluster: CephCluster): string {
  const checks = healthChecks(world, cluster);
  const summaries = checks.map(({ summary }) => `        ${summary}`);
  const io = traffic(cluster);
  return [
    section('cluster', [`id:     ${cluster.fsid}`, `health: ${healthStatus(checks)}`, ...summaries]),
    section('services', services(world, cluster)),
    section('data', data(world, cluster)),
    io.length > 0 ? section('io', io) : '',
  ].join('');
}

/** Output of `ceph health` or `ceph health detail`. */
export function healthText(world: CephWorld, cluster: CephCluster, isDetailed: boolean): string {
  const checks = healthChecks(world, cluster);
  if (checks.length === 0) return 'HEALTH_OK\n';
  const first = `${healthStatus(checks)} ${checks.map(({ summary }) => summary).join('; ')}\n`;
  const details = checks.map(
    ({ code, isError, summary, details: lines }) =>
      `[${isError ? 'ERR' : 'WRN'}] ${code}: ${summary}\n${lines.map((line) => `    ${line}\n`).join('')}`,
  );
  return isDetailed ? first + details.join('') : first;
}
