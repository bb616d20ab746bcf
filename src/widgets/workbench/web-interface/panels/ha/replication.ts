/** Replication of the datacenter, a node or a guest: the jobs, and on a node how each is going. */
import {
  type ReplicationJobRow,
  type ReplicationStatusRow,
  replicationJobRows,
  replicationStatusRows,
} from '../../../../../shell/api/replication.ts';
import type { GuestResourceRow, ResourceRow } from '../../../../../shell/api/resources.ts';
import { DEFAULT_SCHEDULE } from '../../../../../simulator/replication/jobs.ts';
import type { Cell, Page, Table } from '../../panel.ts';
import { NOTHING, yesCell } from '../../values.ts';
import { momentText, type Viewer } from '../../viewer.ts';
import { replicationTools } from '../tools/replication.ts';

function settingCells({ text }: Viewer, { schedule, rate, comment = '' }: ReplicationJobRow): Cell[] {
  return [schedule ?? DEFAULT_SCHEDULE, rate === undefined ? text('unlimited') : `${rate} MB/s`, comment];
}

function settingHead({ text }: Viewer): string[] {
  return [text('schedule'), text('rateLimit'), text('comment')];
}

/** Datacenter > Replication. */
export function replicationPage(viewer: Viewer, rows: readonly ResourceRow[]): Page {
  const { world, host, text } = viewer;
  const title = text('replication');
  const table = (): Table => ({
    kind: 'table',
    title,
    head: [text('enabled'), text('guest'), text('job'), text('target'), ...settingHead(viewer)],
    tools: replicationTools(viewer, rows),
    rows: replicationJobRows(world, host).map((job) => ({
      id: job.id,
      cells: [
        yesCell(!job.disable, text),
        String(job.guest),
        job.id,
        job.target,
        ...settingCells(viewer, job),
      ],
    })),
  });
  return { id: 'replication', title, parts: () => [table()] };
}

function stateCell({ text }: Viewer, { error, remove_job }: ReplicationStatusRow): Cell {
  if (remove_job) return { text: text('removalScheduled'), mark: 'warning' };
  return error ? { text: error, mark: 'error' } : { text: text('ok'), mark: 'available' };
}

function lastSyncText(viewer: Viewer, { pid, last_sync }: ReplicationStatusRow): string {
  if (pid !== undefined) return viewer.text('syncing');
  return last_sync === 0 ? NOTHING : momentText(viewer, last_sync);
}

function nextSyncText(viewer: Viewer, { next_sync, disable }: ReplicationStatusRow): string {
  const { world, text } = viewer;
  if (disable || next_sync === 0) return NOTHING;
  const isDue = next_sync * 1000 <= world.kernel.startEpochMs + world.kernel.nowMs;
  return isDue ? text('pending') : momentText(viewer, next_sync);
}

/** Replication of a node, or of one guest on it. */
export function replicationStatusPage(
  viewer: Viewer,
  rows: readonly ResourceRow[],
  node: string,
  guest?: GuestResourceRow,
): Page {
  const { world, text } = viewer;
  const title = text('replication');
  const table = (): Table => ({
    kind: 'table',
    title,
    head: [
      text('guest'),
      text('job'),
      text('target'),
      text('status'),
      text('lastSync'),
      text('duration'),
      text('nextSync'),
      ...settingHead(viewer),
    ],
    tools: replicationTools(viewer, rows, { node, ...(guest ? { guest } : {}) }),
    rows: replicationStatusRows(world, node)
      .filter((job) => guest === undefined || job.guest === guest.vmid)
      .map((job) => ({
        id: job.id,
        cells: [
          String(job.guest),
          job.id,
          job.target,
          stateCell(viewer, job),
          lastSyncText(viewer, job),
          job.duration === undefined ? NOTHING : `${job.duration.toFixed(1)}s`,
          nextSyncText(viewer, job),
          ...settingCells(viewer, job),
        ],
      })),
  });
  return { id: 'replication', title, parts: () => [table()] };
}
