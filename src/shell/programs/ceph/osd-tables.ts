/** `ceph osd tree` and `ceph osd pool ls`. */
import { placementGroups } from '#simulator/ceph/placement.ts';
import type { CephCluster, Osd, Pool } from '#simulator/ceph/types.ts';

export const NAME_TITLE = 'TYPE NAME';
const TITLES = ['ID', 'CLASS', 'WEIGHT', NAME_TITLE, 'STATUS', 'REWEIGHT', 'PRI-AFF'];
/** CRUSH stores weights in fixed point with this scale. */
const WEIGHT_UNIT = 0x10000;

/** An OSD's initial CRUSH weight: its size in TiB to four decimals. */
function weightOf({ sizeBytes }: Osd): number {
  return Math.floor(Number((sizeBytes / 2 ** 40).toFixed(4)) * WEIGHT_UNIT);
}

/** Formats the combined CRUSH weight of these OSDs. */
export function weightText(osds: readonly Osd[]): string {
  const weight = osds.reduce((sum, osd) => sum + weightOf(osd), 0);
  return weight === 0 ? '0' : (weight / WEIGHT_UNIT).toFixed(5);
}

/** Formats the REWEIGHT column: `1.00000` for an OSD that is in, otherwise `0`. */
export function reweightText({ isIn }: Osd): string {
  return isIn ? '1.00000' : '0';
}

function osdRow(osd: Osd): readonly string[] {
  const { id, deviceClass, isUp } = osd;
  const status = isUp ? 'up' : 'down';
  return [
    String(id),
    deviceClass,
    weightText([osd]),
    `        osd.${id}`,
    status,
    reweightText(osd),
    '1.00000',
  ];
}

/** A CRUSH bucket with its OSDs. */
interface Bucket {
  readonly id: number;
  /** The bucket's type and name, indented by its depth in the tree. */
  readonly name: string;
  readonly osds: readonly Osd[];
}

/** The root and host buckets. IDs step by two, because the device class's shadow tree uses those in between. */
export function bucketsOf({ osds, crushHosts }: CephCluster): {
  readonly root: Bucket;
  readonly hosts: readonly Bucket[];
} {
  return {
    root: { id: -1, name: 'root default', osds },
    hosts: crushHosts.map((host, at) => ({
      id: -3 - 2 * at,
      name: `    host ${host}`,
      osds: osds.filter((osd) => osd.host === host).sort((a, b) => a.id - b.id),
    })),
  };
}

/** Formats a table with headings and names left-aligned and values right-aligned. */
export function crushTable(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const all = [titles, ...rows];
  const widths = titles.map((_, column) => Math.max(...all.map((row) => row[column]?.length ?? 0)));
  const line = (row: readonly string[]) =>
    row.map((cell, at) => {
      const isLeft = row === titles || titles[at] === NAME_TITLE;
      return isLeft ? cell.padEnd(widths[at] ?? 0) : cell.padStart(widths[at] ?? 0);
    });
  return all.map((row) => `${line(row).join('  ').trimEnd()}\n`).join('');
}

/** Output of `ceph osd tree`. */
export function treeText(cluster: CephCluster): string {
  const { root, hosts } = bucketsOf(cluster);
  const bucketRow = ({ id, name, osds }: Bucket) => [String(id), '', weightText(osds), name];
  return crushTable(TITLES, [
    bucketRow(root),
    ...hosts.flatMap((host) => [bucketRow(host), ...host.osds.map(osdRow)]),
  ]);
}

/** Imbalance of the pool's primary OSDs, which serve the reads; 1 means even. */
function readBalance(cluster: CephCluster, pool: Pool): string {
  const primaries = placementGroups({ ...cluster, pools: [pool] }).map(({ osds: [first] }) => first?.id);
  const counts = [...Map.groupBy(primaries, (id) => id).values()].map(({ length }) => length);
  const even = pool.pgCount / cluster.osds.filter(({ isIn }) => isIn).length;
  return (Math.max(...counts) / even).toFixed(2);
}

function poolLine(cluster: CephCluster, pool: Pool): string {
  const { id, name, size, minSize, pgCount, application, autoscale, epoch } = pool;
  const flags = application === 'rbd' ? 'hashpspool,selfmanaged_snaps' : 'hashpspool';
  return (
    `pool ${id} '${name}' replicated size ${size} min_size ${minSize} crush_rule 0 object_hash rjenkins ` +
    `pg_num ${pgCount} pgp_num ${pgCount} autoscale_mode ${autoscale} last_change ${epoch} flags ${flags} ` +
    `stripe_width 0 application ${application} read_balance_score ${readBalance(cluster, pool)}\n`
  );
}

/** Output of `ceph osd pool ls`. The detailed form ends with an empty line. */
export function poolsText(cluster: CephCluster, isDetailed: boolean): string {
  const { pools } = cluster;
  if (!isDetailed) return pools.map(({ name }) => `${name}\n`).join('');
  return `${pools.map((pool) => poolLine(cluster, pool)).join('')}\n`;
}
