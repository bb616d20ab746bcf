/** `ceph osd df`: the usage of each OSD and its deviation from the average (OSDMap.cc, `OSDUtilizationDumper`). */
import { groupStates } from '#simulator/ceph/groups.ts';
import { usedBytesByOsd } from '#simulator/ceph/space.ts';
import type { CephCluster, Osd } from '#simulator/ceph/types.ts';
import { formatCephBytes } from './numbers.ts';
import { bucketsOf, crushTable, NAME_TITLE, reweightText, weightText } from './osd-tables.ts';

const TITLES = [
  'ID',
  'CLASS',
  'WEIGHT',
  'REWEIGHT',
  'SIZE',
  'RAW USE',
  'DATA',
  'OMAP',
  'META',
  'AVAIL',
  '%USE',
  'VAR',
  'PGS',
  'STATUS',
];

interface Usage {
  readonly wholeBytes: number;
  readonly usedBytes: number;
  /** The used space as a percentage of the total. */
  readonly share: number;
}

/** Combined usage of these OSDs, ignoring those that are out. */
function usageOf(osds: readonly Osd[], used: ReadonlyMap<number, number>): Usage {
  const inside = osds.filter(({ isIn }) => isIn);
  const wholeBytes = inside.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const usedBytes = inside.reduce((sum, { id }) => sum + (used.get(id) ?? 0), 0);
  return { wholeBytes, usedBytes, share: wholeBytes === 0 ? 0 : (100 * usedBytes) / wholeBytes };
}

/** Formats with two decimals, or as 0 below 0.01. */
function twoDecimals(value: number): string {
  return value < 0.01 ? '0' : value.toFixed(2);
}

function usageCells({ wholeBytes, usedBytes, share }: Usage): readonly string[] {
  const used = formatCephBytes(usedBytes);
  const none = formatCephBytes(0);
  return [
    formatCephBytes(wholeBytes),
    used,
    used,
    none,
    none,
    formatCephBytes(wholeBytes - usedBytes),
    twoDecimals(share),
  ];
}

/** Output of `ceph osd df` and `ceph osd df tree`. */
export function osdDfText(cluster: CephCluster, nowMs: number, isTree: boolean): string {
  const used = usedBytesByOsd(cluster, nowMs);
  const total = usageOf(cluster.osds, used);
  const variance = ({ share }: Usage) => (total.share === 0 ? 1 : share / total.share);
  const groups = groupStates(cluster);
  const osdRow = (osd: Osd) => {
    const own = usageOf([osd], used);
    const count = groups.filter(({ acting }) => acting.includes(osd.id)).length;
    return [
      String(osd.id),
      osd.deviceClass,
      weightText([osd]),
      reweightText(osd),
      ...usageCells(own),
      twoDecimals(variance(own)),
      String(count),
      osd.isUp ? 'up' : 'down',
      ...(isTree ? [`        osd.${osd.id}`] : []),
    ];
  };
  const { root, hosts } = bucketsOf(cluster);
  const bucketRow = ({ id, name, osds }: typeof root) => {
    const own = usageOf(osds, used);
    return [
      String(id),
      '',
      weightText(osds),
      '-',
      ...usageCells(own),
      twoDecimals(variance(own)),
      '-',
      '',
      name,
    ];
  };
  const rows = hosts.flatMap((host) => [...(isTree ? [bucketRow(host)] : []), ...host.osds.map(osdRow)]);
  const table = crushTable(isTree ? [...TITLES, NAME_TITLE] : TITLES, [
    ...(isTree ? [bucketRow(root)] : []),
    ...rows,
    ['', '', '', 'TOTAL', ...usageCells(total)],
  ]);
  const inside = cluster.osds.filter(({ isIn }) => isIn).map((osd) => usageOf([osd], used));
  return (
    table +
    spreadLine(
      inside.map(variance),
      inside.map(({ share }) => share - total.share),
    )
  );
}

/**
 * Formats the MIN/MAX VAR and STDDEV line. For each OSD that is in, `factors` holds its usage divided by the average,
 * and `distances` its difference from the average in percentage points.
 */
function spreadLine(factors: readonly number[], distances: readonly number[]): string {
  const squares = distances.reduce((sum, distance) => sum + distance * distance, 0);
  const deviation = distances.length === 0 ? 0 : Math.sqrt(squares / distances.length);
  const [least, most] = factors.length === 0 ? [0, 0] : [Math.min(...factors), Math.max(...factors)];
  return `MIN/MAX VAR: ${twoDecimals(least)}/${twoDecimals(most)}  STDDEV: ${twoDecimals(deviation)}\n`;
}
