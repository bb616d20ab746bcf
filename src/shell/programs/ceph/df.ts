/** `ceph df`: raw and per-pool space usage (PGMap.cc). */
import { availableBytes, usedBytes, usedBytesByOsd } from '#simulator/ceph/space.ts';
import type { CephCluster, Osd, Pool } from '#simulator/ceph/types.ts';
import { formatCephBytes, formatCephCount } from './numbers.ts';

const DISK_TITLES = ['CLASS', 'SIZE', 'AVAIL', 'USED', 'RAW USED', '%RAW USED'];
const POOL_TITLES = ['POOL', 'ID', 'PGS', 'STORED', 'OBJECTS', 'USED', '%USED', 'MAX AVAIL'];
/** Percentages below this value are shown as 0. */
const MIN_PERCENT = 0.01;

function percentOf(part: number, whole: number): string {
  const percent = whole === 0 ? 0 : (100 * part) / whole;
  return percent < MIN_PERCENT ? '0' : percent.toFixed(2);
}

/** Formats a table with the first column left-aligned and the others right-aligned. */
function table(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const cell = (text: string, column: number) =>
    column === 0 ? text.padEnd(widths[column] ?? 0) : text.padStart(widths[column] ?? 0);
  return rows.map((row) => `${row.map(cell).join('  ')}\n`).join('');
}

function diskRow(
  name: string,
  osds: readonly Osd[],
  usedByOsd: ReadonlyMap<number, number>,
): readonly string[] {
  const whole = osds.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const taken = osds.reduce((sum, { id }) => sum + (usedByOsd.get(id) ?? 0), 0);
  const used = formatCephBytes(taken);
  return [name, formatCephBytes(whole), formatCephBytes(whole - taken), used, used, percentOf(taken, whole)];
}

function diskRows(cluster: CephCluster, nowMs: number): readonly (readonly string[])[] {
  const used = usedBytesByOsd(cluster, nowMs);
  const inside = cluster.osds.filter(({ isIn }) => isIn);
  const classes = Map.groupBy(inside, ({ deviceClass }) => deviceClass);
  const rows = [...classes]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, osds]) => diskRow(name, osds, used));
  return [...rows, diskRow('TOTAL', inside, used)];
}

function poolRow(cluster: CephCluster, pool: Pool, nowMs: number): readonly string[] {
  const { name, id, pgCount, storedBytes, objects, size } = pool;
  const used = usedBytes(cluster, nowMs, pool);
  const leftBytes = availableBytes(cluster, pool);
  return [
    name,
    String(id),
    String(pgCount),
    formatCephBytes(storedBytes),
    formatCephCount(objects),
    formatCephBytes(used),
    percentOf(used, used + leftBytes * size),
    formatCephBytes(leftBytes),
  ];
}

/** Output of `ceph df`. */
export function spaceText(cluster: CephCluster, nowMs: number): string {
  const disks = table([DISK_TITLES, ...diskRows(cluster, nowMs)]);
  const pools = table([POOL_TITLES, ...cluster.pools.map((pool) => poolRow(cluster, pool, nowMs))]);
  return `--- RAW STORAGE ---\n${disks}\n--- POOLS ---\n${pools}`;
}
