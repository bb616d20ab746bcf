/** Datacenter > Summary: Health, Guests, Resources, Nodes. */
import type { Context } from '#course/web-interface/action.ts';
import { type ClusterStatusRow, clusterStatus } from '#shell/api/cluster-status.ts';
import type { GuestResourceRow, NodeResourceRow, ResourceRow } from '#shell/api/resources.ts';
import type { Part, Table, Tile, Tiles } from '../../panel.ts';
import { isGuest } from '../../tree/item.ts';
import { NO_VALUE, uptimeText, usageBarCell, usedOfTotalText, yesNoCell } from '../../values.ts';
import type { Viewer } from '../../viewer.ts';
import { cephTile } from '../ceph/health-tile.ts';

type MemberRow = Extract<ClusterStatusRow, { type: 'node' }>;

function health(viewer: Viewer, status: readonly ClusterStatusRow[], members: readonly MemberRow[]): Tiles {
  const { text } = viewer;
  const cluster = status.find((row) => row.type === 'cluster');
  const isHealthy = cluster === undefined || cluster.quorate === 1;
  const sentence = cluster
    ? text('quorate', { name: cluster.name, answer: text(cluster.quorate ? 'yes' : 'no') })
    : text('standalone');
  const online = members.filter((row) => row.online === 1).length;
  const nodes: Tile = {
    title: text('nodes'),
    counts: [
      { mark: 'online', label: text('online'), count: online },
      { mark: 'offline', label: text('offline'), count: members.length - online },
    ],
  };
  const ceph = cephTile(viewer);
  return {
    kind: 'tiles',
    title: text('health'),
    tiles: [
      { title: text('status'), mark: isHealthy ? 'online' : 'offline', text: sentence },
      nodes,
      ...(ceph ? [ceph] : []),
    ],
  };
}

function guests({ text }: Viewer, rows: readonly GuestResourceRow[]): Tiles {
  const tile = (title: string, type: 'qemu' | 'lxc'): Tile => {
    const guestsOfType = rows.filter((row) => row.type === type);
    const guestsIn = (status: GuestResourceRow['status']) =>
      guestsOfType.filter((row) => row.status === status && !row.template).length;
    const optionalCounts = [
      { mark: 'paused', label: text('mark.paused'), count: guestsIn('paused') },
      { mark: 'warning', label: 'io-error', count: guestsIn('io-error') },
      { mark: 'unknown', label: text('mark.unknown'), count: guestsIn('unknown') },
      { mark: 'stopped', label: text('templates'), count: guestsOfType.filter((row) => row.template).length },
      {
        mark: 'error',
        label: text('mark.error'),
        count: guestsOfType.filter((row) => row.hastate === 'error').length,
      },
    ] as const;
    return {
      title,
      counts: [
        { mark: 'running', label: text('mark.running'), count: guestsIn('running') },
        { mark: 'stopped', label: text('mark.stopped'), count: guestsIn('stopped') },
        ...optionalCounts.filter(({ count }) => count > 0),
      ],
    };
  };
  return {
    kind: 'tiles',
    title: text('guests'),
    tiles: [tile(text('virtualMachines'), 'qemu'), tile(text('lxcContainer'), 'lxc')],
  };
}

/** The used and total space of all storages. A shared storage counts once. */
function storageSpace(rows: readonly ResourceRow[]): { readonly used: number; readonly total: number } {
  const seen = new Set<string>();
  const space = { used: 0, total: 0 };
  for (const row of rows) {
    if (row.type !== 'storage' || row.maxdisk === undefined) continue;
    const key = row.shared ? row.storage : row.id;
    if (seen.has(key)) continue;
    seen.add(key);
    space.used += row.disk ?? 0;
    space.total += row.maxdisk;
  }
  return space;
}

/** Sums CPU, memory and storage usage. Unreachable nodes do not count. */
function resources({ text }: Viewer, rows: readonly ResourceRow[], nodes: readonly NodeResourceRow[]): Tiles {
  const sum = (value: (node: NodeResourceRow) => number | undefined) =>
    nodes.reduce((total, node) => total + (value(node) ?? 0), 0);
  const cpus = sum(({ maxcpu }) => maxcpu);
  const memory = { used: sum(({ mem }) => mem), total: sum(({ maxmem }) => maxmem) };
  const storage = storageSpace(rows);
  const busy = sum(({ cpu = 0, maxcpu = 0 }) => cpu * maxcpu);
  const usageTile = (title: string, { used, total }: { used: number; total: number }): Tile =>
    total > 0
      ? { title, share: used / total, text: usedOfTotalText(used, total, text) }
      : { title, text: NO_VALUE };
  return {
    kind: 'tiles',
    title: text('resources'),
    tiles: [
      cpus > 0
        ? { title: 'CPU', share: busy / cpus, text: text('ofAllCpus', { count: cpus }) }
        : { title: 'CPU', text: NO_VALUE },
      usageTile(text('memory'), memory),
      usageTile(text('storage'), storage),
    ],
  };
}

function nodesTable(
  { text }: Viewer,
  members: readonly MemberRow[],
  nodes: readonly NodeResourceRow[],
): Table {
  return {
    kind: 'table',
    title: text('nodes'),
    head: [
      text('name'),
      'ID',
      text('online'),
      text('serverAddress'),
      text('cpuUsage'),
      text('memoryUsage'),
      text('uptime'),
    ],
    rows: members.map(({ id, name, nodeid, online, ip = NO_VALUE }) => {
      const { cpu, mem, maxmem, uptime = 0 } = nodes.find((row) => row.node === name) ?? {};
      return {
        id,
        cells: [
          name,
          String(nodeid),
          yesNoCell(online === 1, text),
          ip,
          usageBarCell(cpu, 1),
          usageBarCell(mem, maxmem),
          uptimeText({ uptime }, text),
        ],
      };
    }),
  };
}

export function summaryParts(viewer: Context): Part[] {
  const rows = viewer.resources;
  const status = clusterStatus(viewer.world, viewer.host);
  const members = status.filter((row) => row.type === 'node');
  const nodes = rows.filter((row) => row.type === 'node');
  return [
    health(viewer, status, members),
    guests(viewer, rows.filter(isGuest)),
    resources(viewer, rows, nodes),
    nodesTable(viewer, members, nodes),
  ];
}
