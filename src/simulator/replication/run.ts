/** Starts and ends a run of a replication job (`PVE::Replication::run_replication`). */

import { migrationLock } from '../guests/locks.ts';
import type { Context } from '../kernel/types.ts';
import { addLocks, isHeld, releaseLocks } from '../os/locks.ts';
import { allocatePid } from '../os/units.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import { releaseSendHolds } from '../storage/send-holds.ts';
import { deleteVolumeSnapshot, hasSnapshot } from '../storage/snapshots.ts';
import { changeRun, logRun, runOf } from './run-state.ts';
import { saveState, stateOf } from './state.ts';
import type { ReplicationJob, ReplicationRun, ReplicationStep, ReplicationWorld } from './types.ts';
import { snapshotName } from './volumes.ts';

/**
 * The result of `startRun`. `locked` means that the run did not start, because another operation holds the
 * guest's migration lock.
 */
export type StartOutcome = 'started' | 'locked';

/** Schedules the next step after `delayMs`. */
export function scheduleStep<W extends ReplicationWorld>(
  ctx: Context<W>,
  { host, job, pid }: ReplicationRun,
  step: ReplicationStep,
  delayMs: number,
): void {
  ctx.schedule(delayMs, 'replication.step', { host, job: job.id, pid, step });
}

/** Whether the job must wait, because another operation holds its guest's migration lock. */
export function isLocked(world: ReplicationWorld, host: string, job: ReplicationJob): boolean {
  return isHeld(world, host, migrationLock(job.guest).name);
}

/**
 * Starts a run. `iterationS` identifies the scheduler's round. `isForMigration` skips the lock check, since the
 * migration holds the lock.
 */
export function startRun<W extends ReplicationWorld>(
  ctx: Context<W>,
  host: string,
  job: ReplicationJob,
  {
    iterationS,
    isForMigration = false,
    isScheduled = false,
  }: { iterationS?: number; isForMigration?: boolean; isScheduled?: boolean } = {},
): StartOutcome {
  const { world } = ctx;
  const os = world.os[host];
  if (os === undefined || (!isForMigration && isLocked(world, host, job))) return 'locked';
  const startedAtS = epochSecondsOf(world, ctx.nowMs);
  const pid = allocatePid(os);
  if (!isForMigration) addLocks(world, host, { pid }, [migrationLock(job.guest).name]);
  world.replication[host] ??= { runs: {} };
  const state = stateOf(world, host, job);
  saveState(ctx, host, job, {
    ...state,
    pid,
    ptime: String(Math.floor((ctx.nowMs - (os.upSinceMs ?? 0)) / 10)),
    last_node: host,
    last_try: startedAtS,
    last_iteration: iterationS ?? startedAtS,
    storeid_list: state.storeid_list ?? [],
  });
  const fresh = { lines: [], volumes: [], waiting: [] };
  const run = changeRun(
    ctx,
    { job, host, pid, startedAtMs: ctx.nowMs, startedAtS, isForMigration, isScheduled, ...fresh },
    {},
  );
  ctx.emit('replication.started', { job: job.id, guest: job.guest, target: job.target }, host);
  logRun(ctx, run, 'start replication job');
  scheduleStep(ctx, run, 'prepare', 0);
  return 'started';
}

/** Ends a run: saves the result in the job's state and emits `replication.ended`. */
export function finishReplicationRun<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  error?: string,
): void {
  const { job, host, startedAtS, startedAtMs } = before;
  logRun(
    ctx,
    before,
    error === undefined ? 'end replication job' : `end replication job with error: ${error}`,
  );
  const { pid: _, ptime: __, error: ___, ...state } = stateOf(ctx.world, host, job);
  const jitterMicros = ctx.randomInt('replication', 0, 999_999);
  const duration = Math.round((ctx.nowMs - startedAtMs) * 1000 + jitterMicros / 1000) / 1_000_000;
  if (error !== undefined) {
    saveState(ctx, host, job, { ...state, duration, fail_count: state.fail_count + 1, error });
  } else if (job.removal !== undefined) {
    saveState(ctx, host, job, undefined);
  } else {
    saveState(ctx, host, job, { ...state, duration, fail_count: 0, last_sync: startedAtS });
  }
  const run = runOf(ctx.world, host, job.id) ?? before;
  changeRun(ctx, run, { result: error === undefined ? 'ok' : { error }, transfer: undefined });
  releaseLocks(ctx.world, host, run.pid);
  const payload = { job: job.id, guest: job.guest, target: job.target };
  if (error !== undefined && run.isScheduled)
    ctx.emit('replication.job-failed', { job: job.id, pid: run.pid, error }, host);
  ctx.emit('replication.ended', error === undefined ? payload : { ...payload, error }, host);
}

/** Deletes the new snapshots of a failed run and ends it with `error`. */
export function abortReplicationRun<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  error: string,
): void {
  let run = before;
  const name = snapshotName(run.job, run.startedAtS);
  releaseSendHolds(ctx.world, run.host, run.pid);
  for (const volume of run.volumes) {
    if (!hasSnapshot(ctx.world, run.host, volume, name)) continue;
    run = logRun(ctx, run, `delete previous replication snapshot '${name}' on ${volume}`);
    deleteVolumeSnapshot(ctx, run.host, volume, name);
  }
  finishReplicationRun(ctx, run, error);
}
