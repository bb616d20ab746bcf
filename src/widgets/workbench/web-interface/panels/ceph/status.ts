/** The status page of Ceph: health, OSDs, placement groups and services. */
import type { Context } from '#course/web-interface/action.ts';
import { reachableCluster } from '#course/web-interface/actions/ceph/state.ts';
import { groupStates } from '#simulator/ceph/groups.ts';
import { healthChecks } from '#simulator/ceph/health.ts';
import { reachableHosts } from '#simulator/ceph/reach.ts';
import { totalBytes, usedBytes } from '#simulator/ceph/space.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { Mark } from '../../marks.ts';
import type { Part, Table, Tile } from '../../panel.ts';
import { usedOfTotalText } from '../../values.ts';
import { healthTile } from './health-tile.ts';

function osdTile({ osds }: CephCluster): Tile {
  const count = (isUp: boolean, isIn: boolean) =>
    osds.filter((osd) => osd.isUp === isUp && osd.isIn === isIn).length;
  return {
    title: 'OSDs',
    counts: [
      { mark: 'online', label: 'Up / In', count: count(true, true) },
      { mark: 'warning', label: 'Up / Out', count: count(true, false) },
      { mark: 'offline', label: 'Down / In', count: count(false, true) },
      { mark: 'stopped', label: 'Down / Out', count: count(false, false) },
    ],
  };
}

function groupMark(state: string): Mark {
  if (state === 'active+clean') return 'online';
  return state.split('+').includes('active') ? 'warning' : 'error';
}

function groupTile(cluster: CephCluster): Tile {
  const byState = [...Map.groupBy(groupStates(cluster), ({ state }) => state)];
  return {
    title: 'PGs',
    counts: byState.map(([state, groups]) => ({
      mark: groupMark(state),
      label: state,
      count: groups.length,
    })),
  };
}

function serviceTable({ world, text }: Context, cluster: CephCluster): Table {
  const { monitors, quorum, managers, metadataServers } = cluster;
  const rows = (kind: string, hosts: readonly string[], running = reachableHosts(world, cluster, hosts)) =>
    hosts.map((host) => {
      const mark = running.includes(host) ? ('online' as const) : ('offline' as const);
      return { id: `${kind}.${host}`, cells: [`${kind}.${host}`, { text: text(`mark.${mark}`), mark }] };
    });
  const monitorHosts = monitors.map(({ host }) => host);
  return {
    kind: 'table',
    title: text('ceph.services'),
    head: [text('name'), text('status')],
    rows: [...rows('mon', monitorHosts, quorum), ...rows('mgr', managers), ...rows('mds', metadataServers)],
  };
}

export function statusPage(context: Context): Part[] {
  const { world, text } = context;
  const cluster = reachableCluster(context);
  if (!cluster) return [];
  const checks = healthChecks(world, cluster);
  const [used, total] = [usedBytes(cluster, world.kernel.nowMs), totalBytes(cluster)];
  const usage = {
    title: text('usage'),
    text: usedOfTotalText(used, total, text),
    share: total > 0 ? used / total : 0,
  };
  const tiles = [healthTile(text('status'), checks), osdTile(cluster), groupTile(cluster), usage];
  const warnings: Table = {
    kind: 'table',
    title: text('checks'),
    hidesTitle: true,
    head: [text('severity'), text('page.summary')],
    rows: checks.map(({ code, isError, summary }) => {
      const mark = isError ? 'error' : 'warning';
      return { id: code, cells: [{ text: text(`mark.${mark}`), mark }, summary] };
    }),
  };
  return [
    { kind: 'tiles', title: text('health'), tiles },
    checks.length > 0 ? warnings : { kind: 'message', title: text('ceph.noWarnings') },
    serviceTable(context, cluster),
  ];
}
