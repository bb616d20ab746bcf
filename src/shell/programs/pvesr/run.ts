/** `pvesr run`, `schedule-now` and the internal commands that nodes call on each other. */

import { findGuest } from '#simulator/guests/config.ts';
import { migrationLock } from '#simulator/guests/locks.ts';
import { skippedFreezeLines } from '#simulator/guests/skipped-freeze.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { localJobs, nextJob } from '#simulator/replication/due.ts';
import { findJob } from '#simulator/replication/jobs.ts';
import { startRun } from '#simulator/replication/run.ts';
import { runOf } from '#simulator/replication/run-state.ts';
import { planRound } from '#simulator/replication/scheduler.ts';
import { saveState, stateOf } from '#simulator/replication/state.ts';
import type { ReplicationJob } from '#simulator/replication/types.ts';
import type { CommandDeclaration, OptionDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import { ignoredOption } from '../../pve-cli/unsimulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { guestOption, jobArgument } from './arguments.ts';

const POLL_MS = 100;
/** Maximum wait for a guest's migration lock. */
const LOCK_TIMEOUT_S = 2;

/** Runs a job to completion and, if verbose, prints its log. */
function* runAndWait(
  process: Process,
  job: ReplicationJob,
  isVerbose: boolean,
  iterationS?: number,
): ProgramRun {
  const { ctx, host, out } = process;
  const options = iterationS === undefined ? {} : { iterationS };
  yield* awaitLock(process, migrationLock(job.guest, LOCK_TIMEOUT_S));
  for (const line of skippedFreezeLines(ctx.world, host, job.guest)) out(`${line}\n`);
  startRun(ctx, host, job, options);
  const pid = runOf(ctx.world, host, job.id)?.pid;
  let shown = 0;
  for (;;) {
    const run = runOf(ctx.world, host, job.id);
    if (run === undefined || run.pid !== pid) return fail('replication was cut off');
    if (isVerbose) for (const { text } of run.lines.slice(shown)) out(`${text}\n`);
    shown = run.lines.length;
    if (run.result === 'ok') return 0;
    for (const line of run.errorOutput ?? []) process.err(`${line}\n`);
    if (run.result !== undefined) return fail(run.result.error);
    yield { for: 'time', ms: POLL_MS };
  }
}

function* runOne(process: Process, id: string, isVerbose: boolean): ProgramRun {
  const { ctx, host } = process;
  const job = findJob(ctx.world, host, id) ?? fail(`no such job '${id}'`);
  if (job.isDisabled) fail(`job '${id}' is disabled`);
  const guest = findGuest(ctx.world, host, job.guest) ?? fail(`no such guest '${job.guest}'`);
  if (guest.node !== host) fail(`guest '${job.guest}' is not on local node`);
  if (job.target === host) fail('unable to sync to local node');
  return yield* runAndWait(process, job, isVerbose);
}

function* runDue(process: Process, isVerbose: boolean): ProgramRun {
  const { ctx, host } = process;
  const iterationS = epochSecondsOf(ctx.world, ctx.nowMs);
  for (;;) {
    const nowS = epochSecondsOf(ctx.world, ctx.nowMs);
    const found = nextJob(localJobs(ctx.world, host), iterationS, nowS);
    if (found === undefined) return 0;
    yield* runAndWait(process, found.job, isVerbose, iterationS);
  }
}

/** Makes a job due by clearing its last attempt. A job that has never run is already due. */
function scheduleNow({ ctx, host }: Process, id: string): number {
  const job = findJob(ctx.world, host, id) ?? fail(`no such replication job '${id}'`);
  const node = findGuest(ctx.world, host, job.guest)?.node ?? host;
  const state = stateOf(ctx.world, node, job);
  if (state.last_try > 0) saveState(ctx, node, job, { ...state, last_try: 0 });
  planRound(ctx, node);
  return 0;
}

const lastSync: OptionDeclaration = {
  name: 'last_sync',
  type: 'integer',
  minimum: 0,
  description: 'Time of the last successful replication, in seconds since 1970.',
};

function internal(
  word: string,
  purpose: string,
  declared: Pick<CommandDeclaration, 'arguments' | 'options'>,
): CommandDeclaration {
  return {
    ...declared,
    words: [word],
    implementedBy: 'PVE::CLI::pvesr',
    description: `${purpose} This is an internal command that nodes call on each other.`,
    run: (process) =>
      catchPveError(process, () =>
        syncProgram(() => fail(`pvesr ${word}: not simulated as a command of its own`)),
      ),
  };
}

const ofVolumes: CommandDeclaration['arguments'] = [
  jobArgument,
  {
    name: 'extra-args',
    type: 'string',
    isOptional: true,
    isRest: true,
    description: 'IDs of the replicated volumes.',
  },
];

export const runCommands: readonly CommandDeclaration[] = [
  {
    words: ['schedule-now'],
    implementedBy: 'PVE::API2::Replication',
    arguments: [jobArgument],
    options: [],
    description: 'Make a replication job run as soon as possible, regardless of its schedule.',
    run: (process, { text }) =>
      catchPveError(process, () => syncProgram(() => scheduleNow(process, text.id ?? ''))),
  },
  internal('finalize-local-job', 'Remove old replication snapshots on the target.', {
    arguments: ofVolumes,
    options: [lastSync],
  }),
  internal('prepare-local-job', 'Prepare the target for a replication run.', {
    arguments: ofVolumes,
    options: [lastSync],
  }),
  {
    words: ['run'],
    implementedBy: 'PVE::CLI::pvesr',
    arguments: [],
    options: [
      { ...jobArgument, description: 'Run only this job, even if it is not due.' },
      ignoredOption('mail', 'Send a notification if a job fails.'),
      { name: 'verbose', type: 'boolean', description: 'Print the replication log while the jobs run.' },
    ],
    description: 'Run all replication jobs that are due on this node.',
    run: (process, { text }) =>
      catchPveError(process, () => {
        const isVerbose = text.verbose === '1';
        return text.id === undefined ? runDue(process, isVerbose) : runOne(process, text.id, isVerbose);
      }),
  },
  internal('set-state', 'Store the replication state of a migrated guest.', {
    arguments: [
      { ...guestOption, name: 'vmid', description: 'VMID of the replicated guest.' },
      { name: 'state', type: 'string', description: "State of the guest's replication jobs, as JSON." },
    ],
    options: [],
  }),
];
