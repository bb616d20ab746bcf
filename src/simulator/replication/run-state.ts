/** Reads and updates the state of a replication run, and writes its log to the World and to the job's log file. */
import type { Context } from '../kernel/types.ts';
import { putFile } from '../os/files/put-file.ts';
import { clockText, dateText, wallTime } from '../os/wall-clock.ts';
import { jobLogPath } from './state.ts';
import type { ReplicationRun, ReplicationWorld } from './types.ts';

/** The current or most recent run of a job. */
export function runOf(world: ReplicationWorld, host: string, job: string): ReplicationRun | undefined {
  return world.replication[host]?.runs[job];
}

/** An `ssh` process gets its id from the run's, because stored commands may name the ids of later processes. */
const SSH_PID_OFFSET = 1_000_000;

/** The `ssh` processes of a host's running transfers. `senderPid` is the `zfs send` that writes to each. */
export function sshProcessesOf(world: ReplicationWorld, host: string) {
  return Object.values(world.replication[host]?.runs ?? {}).flatMap(({ pid, transfer }) =>
    transfer === undefined
      ? []
      : {
          pid: pid + SSH_PID_OFFSET,
          senderPid: pid,
          command: transfer.sshCommand,
          sinceMs: transfer.startedAtMs,
        },
  );
}

/** Stores and returns an updated copy of a run. Run objects are immutable. */
export function changeRun<W extends ReplicationWorld>(
  ctx: Context<W>,
  run: ReplicationRun,
  change: Partial<ReplicationRun>,
): ReplicationRun {
  const next = { ...run, ...change };
  const state = ctx.world.replication[run.host];
  if (state) state.runs[run.job.id] = next;
  return next;
}

/** Adds lines to the run and its log. */
export function logRun<W extends ReplicationWorld>(
  ctx: Context<W>,
  run: ReplicationRun,
  ...texts: readonly string[]
): ReplicationRun {
  const time = wallTime(ctx.world, run.host, ctx.nowMs);
  const stamp = `${dateText(time)} ${clockText(time)} ${run.job.id}: `;
  const isFirst = run.lines.length === 0;
  putFile(ctx, run.host, jobLogPath(run.job.id), texts.map((text) => `${stamp}${text}\n`).join(''), !isFirst);
  const lines = texts.map((text) => ({ atMs: ctx.nowMs, text }));
  const next = changeRun(ctx, run, { lines: [...run.lines, ...lines] });
  for (const text of texts) ctx.emit('replication.said', { job: run.job.id, text }, run.host);
  return next;
}
