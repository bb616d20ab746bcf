/** `pvesr list`, `status`, `read`. */
import { clockText, dateText, epochMsOf, epochSecondsOf, wallTime } from '#simulator/os/wall-clock.ts';
import { isWritable, lockErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { type LocalJob, listedJobs } from '#simulator/replication/due.ts';
import { DEFAULT_SCHEDULE, jobsOf } from '#simulator/replication/jobs.ts';
import { updateJobSources } from '#simulator/replication/scheduler.ts';
import { targetId } from '#simulator/replication/state.ts';
import { replicationJob } from '../../api/replication.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { prettyJson } from '../../pve-cli/perl-json.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { guestOption, jobArgument } from './arguments.ts';

/** Formats a row. A negative width left-aligns the cell; a cell without a width is not padded. */
function row(widths: readonly number[], cells: readonly (string | number)[]): string {
  const padded = cells.map((cell, at) => {
    const width = widths[at] ?? 0;
    return width < 0 ? String(cell).padEnd(-width) : String(cell).padStart(width);
  });
  return `${padded.join(' ')}\n`;
}

const LIST_WIDTHS = [-20, -20, 10, 5, 8];
const STATUS_WIDTHS = [-10, -10, -20, 20, 20, 10, 10];

function byGuest(a: { readonly guest: string }, b: { readonly guest: string }): number {
  return Number(a.guest) - Number(b.guest);
}

function list({ ctx, host, out }: Process): number {
  out(row(LIST_WIDTHS, ['JobID', 'Target', 'Schedule', 'Rate', 'Enabled']));
  for (const job of [...jobsOf(ctx.world, host)].sort(byGuest)) {
    const { id, schedule = DEFAULT_SCHEDULE, rate = '-', isDisabled } = job;
    out(row(LIST_WIDTHS, [id, targetId(job), schedule, rate, isDisabled ? 'no' : 'yes']));
  }
  return 0;
}

function timeText({ ctx: { world }, host }: Process, seconds: number): string {
  const time = wallTime(world, host, seconds * 1000 - epochMsOf(world, 0));
  return `${dateText(time)}_${clockText(time)}`;
}

function nextText(process: Process, nextSyncS: number): string {
  if (nextSyncS === 0) return '-';
  const nowS = epochSecondsOf(process.ctx.world, process.ctx.nowMs);
  return nextSyncS > nowS ? timeText(process, nextSyncS) : 'pending';
}

function statusRow(process: Process, { job, state, nextSyncS }: LocalJob): string {
  const { last_sync: lastSync, duration = '-', fail_count: failures, pid, error = 'OK' } = state;
  return row(STATUS_WIDTHS, [
    job.id,
    job.isDisabled ? 'No' : 'Yes',
    targetId(job),
    lastSync === 0 ? '-' : timeText(process, lastSync),
    nextText(process, nextSyncS),
    duration,
    failures,
    pid === undefined ? error : 'SYNCING',
  ]);
}

/**
 * Prints the status of this node's jobs. This needs the lock on replication.cfg, because it also reverses the jobs of
 * guests that have moved to this node.
 */
function status(process: Process, guest: string | undefined): number {
  const { ctx, host, out } = process;
  if (!isWritable(ctx.world, host)) fail(lockErrorText(ctx.world, host, 'file-replication_cfg'));
  updateJobSources(ctx, host);
  out(
    row(STATUS_WIDTHS, [
      'JobID',
      'Enabled',
      'Target',
      'LastSync',
      'NextSync',
      'Duration',
      'FailCount',
      'State',
    ]),
  );
  const jobs = listedJobs(ctx.world, host)
    .filter(({ job }) => guest === undefined || job.guest === guest)
    .sort((a, b) => byGuest(a.job, b.job));
  for (const job of jobs) out(statusRow(process, job));
  return 0;
}

function read({ ctx, host, out }: Process, id: string): number {
  out(prettyJson(replicationJob(ctx.world, host, id)));
  return 0;
}

export const queryCommands: readonly CommandDeclaration[] = [
  {
    words: ['list'],
    implementedBy: 'PVE::API2::ReplicationConfig',
    arguments: [],
    options: [],
    description: 'List all replication jobs in the cluster.',
    run: (process) => syncProgram(() => list(process)),
  },
  {
    words: ['read'],
    implementedBy: 'PVE::API2::ReplicationConfig',
    arguments: [jobArgument],
    options: [],
    description: 'Show the configuration of a replication job as JSON.',
    run: (process, { text }) => catchPveError(process, () => syncProgram(() => read(process, text.id ?? ''))),
  },
  {
    words: ['status'],
    implementedBy: 'PVE::API2::Replication',
    arguments: [],
    options: [guestOption],
    description: 'Show the status of the replication jobs of the guests on this node.',
    run: (process, { text }) => catchPveError(process, () => syncProgram(() => status(process, text.guest))),
  },
];
