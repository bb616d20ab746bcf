/** Ceph, for those nodes that have it: health, monitors, OSDs, pools. */

import { type CephReport, cephReport } from '../../../../../shell/api/ceph.ts';
import { bytesText } from '../../../../../simulator/os/amounts.ts';
import type { Mark } from '../../marks.ts';
import type { Page, Part, Table, Tile } from '../../panel.ts';
import { yesCell } from '../../values.ts';
import type { Viewer } from '../../viewer.ts';

const MARKS = { HEALTH_OK: 'online', HEALTH_WARN: 'warning' } as const;

function markOf({ health }: CephReport): Mark {
  return health === undefined ? 'unknown' : MARKS[health];
}

function tileOf(report: CephReport): Tile {
  return { title: 'Ceph', mark: markOf(report), text: report.health ?? 'HEALTH_UNKNOWN' };
}

/** The part of Health that only clusters with Ceph have. */
export function cephTile({ world, host }: Viewer): Tile | undefined {
  const report = cephReport(world, host);
  return report && tileOf(report);
}

function monitorTable({ text }: Viewer, { monitors }: CephReport): Table {
  return {
    kind: 'table',
    title: 'Monitor',
    head: [text('name'), text('address.label'), 'Quorum'],
    rows: monitors.map(({ name, addr, quorum }) => ({
      id: name,
      cells: [`mon.${name}`, `${addr}:6789`, yesCell(quorum, text)],
    })),
  };
}

function osdTable({ text }: Viewer, { osds }: CephReport): Table {
  return {
    kind: 'table',
    title: 'OSD',
    head: [text('name'), text('node'), text('class'), text('status'), text('size')],
    rows: osds.map(({ id, host, device_class, status, in: isIn, size }) => ({
      id: String(id),
      cells: [
        `osd.${id}`,
        host,
        device_class,
        { text: `${status} / ${isIn ? 'in' : 'out'}`, mark: status === 'up' ? 'online' : 'offline' },
        bytesText(size),
      ],
    })),
  };
}

function poolTable({ text }: Viewer, { pools }: CephReport): Table {
  return {
    kind: 'table',
    title: 'Pools',
    head: [text('name'), text('sizeAndMinimum'), '# PGs', text('application'), text('stored')],
    rows: pools.map(({ name, size, minSize, pgCount, application, storedBytes }) => ({
      id: name,
      cells: [name, `${size}/${minSize}`, String(pgCount), application, bytesText(storedBytes)],
    })),
  };
}

function partsOf(viewer: Viewer, report: CephReport): Part[] {
  const { text } = viewer;
  const checks: Table = {
    kind: 'table',
    title: text('checks'),
    head: [text('severity'), text('summary')],
    rows: report.checks.map((check) => ({
      id: check,
      cells: [{ text: text('mark.warning'), mark: 'warning' }, check],
    })),
  };
  return [
    { kind: 'tiles', title: text('health'), tiles: [tileOf(report)] },
    ...(report.checks.length > 0 ? [checks] : []),
    monitorTable(viewer, report),
    osdTable(viewer, report),
    poolTable(viewer, report),
  ];
}

/** None where there is no Ceph. */
export function cephPages(viewer: Viewer): Page[] {
  const report = cephReport(viewer.world, viewer.host);
  return report ? [{ id: 'ceph', title: 'Ceph', parts: () => partsOf(viewer, report) }] : [];
}
