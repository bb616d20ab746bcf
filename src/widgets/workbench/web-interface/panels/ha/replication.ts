/** The Replication page of the datacenter, a node or a guest: the jobs and, except for the datacenter, their status. */
import type { Context } from '#course/web-interface/action.ts';
import {
  addJob,
  editJob,
  removeJob,
  scheduleJob,
  showJobLog,
} from '#course/web-interface/actions/replication.ts';
import { configuredNodes } from '#shell/api/cluster-config.ts';
import {
  type ReplicationJobRow,
  type ReplicationStatusRow,
  replicationJobRows,
  replicationStatusRows,
} from '#shell/api/replication.ts';
import { timestampText } from '#shell/pve-cli/renderers.ts';
import { DEFAULT_SCHEDULE } from '#simulator/replication/jobs.ts';
import { jobLogPath } from '#simulator/replication/state.ts';
import type { Cell, Part, Row, Table, WindowContent } from '../../panel.ts';
import { NO_VALUE } from '../../values.ts';

function jobRow({ text }: Context, job: ReplicationJobRow, status: readonly Cell[] = []): Row {
  const { id, disable, guest, jobnum, target, schedule = DEFAULT_SCHEDULE, comment = '' } = job;
  const enabled: Cell = disable
    ? { text: '–', label: text('no') }
    : { text: '', mark: 'available', label: text('yes') };
  return {
    id,
    cells: [enabled, String(guest), String(jobnum), target, ...status, schedule, comment],
  };
}

function jobsPart(
  { world, host, text }: Context,
  statusHead: readonly string[],
  table: Pick<Table, 'rows' | 'tools' | 'minor'>,
): Part {
  if (configuredNodes(world, host).length < 2) return { kind: 'message', title: text('needsTwoNodes') };
  return {
    kind: 'table',
    title: text('page.replication'),
    hidesTitle: true,
    head: [
      text('enabled'),
      text('guest'),
      text('job'),
      text('target'),
      ...statusHead,
      text('schedule'),
      text('comment'),
    ],
    open: editJob,
    ...table,
  };
}

export function datacenterJobs(context: Context): Part[] {
  const rows = replicationJobRows(context.world, context.host).map((job) => jobRow(context, job));
  return [jobsPart(context, [], { rows, tools: [addJob, editJob, removeJob], minor: [5] })];
}

function stateCell({ text }: Context, { error, remove_job, pid }: ReplicationStatusRow): Cell {
  if (pid !== undefined) return { text: text('syncing'), mark: 'running' };
  if (remove_job) return { text: text('removalScheduled'), mark: 'warning' };
  return error ? { text: error, mark: 'error' } : { text: text('ok'), mark: 'available' };
}

function timeText({ world, host }: Context, seconds: number): string {
  return seconds === 0 ? NO_VALUE : timestampText(world, host, seconds);
}

function nextSyncText(context: Context, { next_sync, disable }: ReplicationStatusRow): string {
  const { kernel } = context.world;
  if (disable || next_sync === 0) return NO_VALUE;
  const isDue = next_sync * 1000 <= kernel.startEpochMs + kernel.nowMs;
  return isDue ? context.text('pending') : timeText(context, next_sync);
}

/** The jobs of the selected node or guest. */
export function nodeJobs(context: Context): Part[] {
  const { world, text, node, selected } = context;
  const vmid = selected && 'vmid' in selected ? selected.vmid : undefined;
  const rows = replicationStatusRows(world, node)
    .filter(({ guest }) => vmid === undefined || guest === vmid)
    .map((job) =>
      jobRow(context, job, [
        stateCell(context, job),
        timeText(context, job.last_sync),
        job.duration === undefined ? NO_VALUE : `${job.duration.toFixed(1)}s`,
        nextSyncText(context, job),
      ]),
    );
  const head = [text('status'), text('lastSync'), text('duration'), text('nextSync')];
  const tools = [addJob, editJob, removeJob, showJobLog, scheduleJob];
  return [jobsPart(context, head, { rows, tools, minor: [2, 6, 9] })];
}

export function jobLog({ world, text, node, row = '' }: Context): WindowContent {
  const title = text('replicationLog');
  const log = world.os[node]?.files[jobLogPath(row)]?.content.trimEnd();
  return { title, parts: [{ kind: 'log', title, lines: log ? log.split('\n') : ['no content'] }] };
}
