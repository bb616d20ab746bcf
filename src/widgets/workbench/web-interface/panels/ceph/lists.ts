/** Node > Ceph: Monitor, OSD and Pools. */
import type { Context } from '#course/web-interface/action.ts';
import {
  createOsd,
  destroyOsd,
  manageFlags,
  markOsdIn,
  markOsdOut,
  startOsd,
  stopOsd,
} from '#course/web-interface/actions/ceph/osds.ts';
import { createCephPool, editCephPool } from '#course/web-interface/actions/ceph/pools.ts';
import { createManager, createMonitor } from '#course/web-interface/actions/ceph/setup.ts';
import { reachableHosts, usedBytes, usedBytesByOsd } from '#simulator/ceph/on-demand.ts';
import type { CephCluster, Osd } from '#simulator/ceph/types.ts';
import { bytesText } from '#simulator/os/format.ts';
import type { Part, Row, Value } from '../../panel.ts';
import { usageBarCell, yesNoCell } from '../../values.ts';

export function monitorPage({ world, text }: Context, cluster: CephCluster): Part[] {
  const { monitors, quorum, managers } = cluster;
  const notSimulatedButtons = (['start', 'stop', 'restart'] as const).map((label) => ({
    label: text(label),
  }));
  const destroy = { label: text('destroy') };
  const reachable = reachableHosts(world, cluster, managers);
  const managerStatus = (host: string) => ['unknown', 'active'][reachable.indexOf(host) + 1] ?? 'standby';
  return [
    {
      kind: 'table',
      title: 'Monitor',
      tools: [...notSimulatedButtons, createMonitor, destroy],
      head: [text('name'), 'Host', text('status'), text('address.label'), 'Quorum'],
      minor: [1, 3],
      rows: monitors.map(({ host, address }) => {
        const isQuorate = quorum.includes(host);
        const status = isQuorate ? 'running' : 'stopped';
        const cells = [`mon.${host}`, host, status, `${address}:6789/0`, yesNoCell(isQuorate, text)];
        return { id: `mon.${host}`, cells };
      }),
    },
    {
      kind: 'table',
      title: 'Manager',
      tools: [...notSimulatedButtons, createManager, destroy],
      head: [text('name'), 'Host', text('status')],
      rows: managers.map((host) => ({
        id: `mgr.${host}`,
        cells: [`mgr.${host}`, host, managerStatus(host)],
      })),
    },
  ];
}

function osdStatus({ isUp, isIn }: Osd): Value {
  const text = `${isUp ? 'up' : 'down'} / ${isIn ? 'in' : 'out'}`;
  if (!isUp) return { text, mark: 'offline' };
  return { text, mark: isIn ? 'online' : 'warning' };
}

export function osdPage({ world, text }: Context, cluster: CephCluster): Part[] {
  const used = usedBytesByOsd(cluster, world.kernel.nowMs);
  const bucket = (name: string, level: number): Row => {
    return { id: `bucket/${name}`, level, cells: [name, '', '', '', '', ''] };
  };
  const osdRow = (osd: Osd): Row => {
    const { id, deviceClass, sizeBytes } = osd;
    const usageCells = [usageBarCell(used.get(id) ?? 0, sizeBytes), bytesText(sizeBytes)];
    return {
      id: `osd.${id}`,
      level: 2,
      cells: [`osd.${id}`, deviceClass, 'bluestore', osdStatus(osd), ...usageCells],
    };
  };
  const hosts = cluster.crushHosts.flatMap((name) => [
    bucket(name, 1),
    ...cluster.osds.filter(({ host }) => host === name).map(osdRow),
  ]);
  const restart = { label: text('restart') };
  return [
    {
      kind: 'table',
      title: 'OSD',
      hidesTitle: true,
      tools: [createOsd, manageFlags, startOsd, stopOsd, restart, markOsdOut, markOsdIn, destroyOsd],
      head: [
        text('name'),
        text('class'),
        'OSD Type',
        text('status'),
        `${text('ceph.used')} (%)`,
        text('ceph.total'),
      ],
      minor: [1, 2, 5],
      rows: [bucket('default', 0), ...hosts],
    },
  ];
}

export function poolsPage({ world, text }: Context, cluster: CephCluster): Part[] {
  return [
    {
      kind: 'table',
      title: text('page.pools'),
      hidesTitle: true,
      tools: [createCephPool, editCephPool, { label: text('destroy') }],
      open: editCephPool,
      head: [
        text('name'),
        text('sizeAndMinimum'),
        '# of Placement Groups',
        text('ceph.autoscaler'),
        text('ceph.used'),
      ],
      minor: [2, 3],
      rows: cluster.pools.map((pool) => {
        const { name, size, minSize, pgCount, autoscale } = pool;
        const used = bytesText(usedBytes(cluster, world.kernel.nowMs, pool));
        return { id: name, cells: [name, `${size}/${minSize}`, String(pgCount), autoscale, used] };
      }),
    },
  ];
}
