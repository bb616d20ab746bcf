/** The target's side of a replication run: checks that it is ready, and removes stale snapshots and volumes. */

import type { Context } from '../kernel/types.ts';
import { isWritable, lockErrorText } from '../pmxcfs/cluster-status.ts';
import { sshFailure } from '../pmxcfs/ssh-command.ts';
import { freeVolume } from '../storage/allocate.ts';
import { storagesOf, usableStorage } from '../storage/config.ts';
import { deleteVolumeSnapshot, hasSnapshot } from '../storage/snapshots.ts';
import { storageProblems } from '../storage/status.ts';
import { storageRefusalText } from '../storage/texts.ts';
import { storageOf } from '../storage/volume-id.ts';
import { volumesOf } from '../storage/volumes.ts';
import { jobsOf, writeJobs } from './jobs.ts';
import { changeRun, logRun } from './run-state.ts';
import { saveState, stateOf } from './state.ts';
import { noCommonBaseError, prepareFailure } from './texts.ts';
import { addressLookupFailure, networkFailure, replicationTraffic } from './traffic.ts';
import type { ReplicationRun, ReplicationWorld } from './types.ts';
import { commonBase, snapshotName, staleSnapshots } from './volumes.ts';

/** The SSH or storage error that prevents the target from receiving volumes, if any. */
function targetProblem<W extends ReplicationWorld>(
  ctx: Context<W>,
  { host, job }: ReplicationRun,
  storages: readonly string[],
): string | undefined {
  const { world } = ctx;
  const failure = sshFailure(ctx, host, job.target);
  if (failure !== undefined) return failure;
  for (const id of storages) {
    const usable = usableStorage(world, job.target, id);
    if (!usable.ok) return storageRefusalText(usable.refusal);
    const problems = storageProblems(world, job.target, usable.value);
    if (problems.length > 0) return problems.join('\n');
  }
  return undefined;
}

/**
 * Removes the job's stale snapshots on the target, and replicas of volumes that the guest no longer has. `isAll`
 * removes all of them.
 */
function removeStale<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  storages: readonly string[],
  isAll: boolean,
): ReplicationRun {
  const { job } = before;
  const last = snapshotName(job, stateOf(ctx.world, before.host, job).last_sync);
  let run = before;
  for (const storage of storagesOf(ctx.world, job.target).filter(({ id }) => storages.includes(id))) {
    for (const { id, vmid } of volumesOf(ctx.world, job.target, storage)) {
      if (vmid !== job.guest) continue;
      const isWanted = !isAll && run.volumes.includes(id);
      const stale = staleSnapshots(ctx.world, job.target, id, job, isAll ? '' : last);
      const hasLast = hasSnapshot(ctx.world, job.target, id, last);
      for (const name of isAll || hasLast ? stale : []) {
        run = logRun(
          ctx,
          run,
          `(remote_prepare_local_job) delete stale replication snapshot '${name}' on ${id}`,
        );
        deleteVolumeSnapshot(ctx, job.target, id, name);
      }
      if (isWanted || (stale.length === 0 && !hasLast)) continue;
      run = logRun(ctx, run, `(remote_prepare_local_job) ${job.id}: delete stale volume '${id}'`);
      freeVolume(ctx, job.target, id);
    }
  }
  return run;
}

/** Removes the job's snapshots on the source, except `last`. A volume that lacks `last` keeps them all. */
function removeStaleOnSource<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  last?: string,
): ReplicationRun {
  const { job, host, volumes } = before;
  let run = before;
  for (const volume of volumes) {
    if (last !== undefined && !hasSnapshot(ctx.world, host, volume, last)) continue;
    for (const name of staleSnapshots(ctx.world, host, volume, job, last ?? '')) {
      run = logRun(ctx, run, `delete stale replication snapshot '${name}' on ${volume}`);
      deleteVolumeSnapshot(ctx, host, volume, name);
    }
  }
  return run;
}

/** Prepares the target to receive the volumes. Returns an error message if the run must fail. */
export function prepareTarget<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
): string | undefined {
  const { job, host, volumes } = before;
  const state = stateOf(ctx.world, host, job);
  const storages = [...new Set([...volumes.map(storageOf), ...(state.storeid_list ?? [])])].sort();
  const traffic = replicationTraffic(ctx.world, before);
  const lookup = addressLookupFailure(ctx, { host, target: job.target }, traffic);
  if (lookup) {
    changeRun(ctx, before, { errorOutput: lookup.output });
    return lookup.error;
  }
  const last = snapshotName(job, state.last_sync);
  const cleaned = removeStaleOnSource(ctx, before, last);
  const problem =
    targetProblem(ctx, cleaned, [...new Set(volumes.map(storageOf))]) ??
    networkFailure(ctx.world, host, traffic);
  if (problem !== undefined) {
    const run = logRun(
      ctx,
      cleaned,
      ...problem.split('\n').map((line) => `(remote_prepare_local_job) ${line}`),
    );
    // Perl exits with the code of its last child process, which is 1 for a failed `zpool import`.
    const exitCode = problem.includes('zfs error: ') ? 1 : undefined;
    return prepareFailure(ctx.world, run, state.storeid_list ?? [], state.last_sync, exitCode);
  }
  removeStale(ctx, cleaned, storages, false);
  const conflicts = volumes.filter(
    (volume) => commonBase(ctx.world, { host, job, volume, last }) === 'conflict',
  );
  if (conflicts.length > 0) return noCommonBaseError(job.id, conflicts);
  saveState(ctx, host, job, { ...state, storeid_list: [...new Set(volumes.map(storageOf))].sort() });
  return undefined;
}

/**
 * Removes a deleted job: its replicas on the target (mode `full`), its local snapshots and its entry. Returns an
 * error message on failure.
 */
export function removeJobAndReplicas<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
): string | undefined {
  const { job, host, volumes } = before;
  let run = logRun(ctx, before, `start job removal - mode '${job.removal}'`);
  const state = stateOf(ctx.world, host, job);
  if (job.removal === 'full' && job.target !== host) {
    const problem = targetProblem(ctx, run, []);
    if (problem !== undefined) {
      run = logRun(ctx, run, `(remote_prepare_local_job) ${problem}`);
      return prepareFailure(ctx.world, changeRun(ctx, run, { volumes: [] }), state.storeid_list ?? [], 1);
    }
    run = removeStale(ctx, run, [...volumes.map(storageOf), ...(state.storeid_list ?? [])], true);
  }
  run = removeStaleOnSource(ctx, run);
  if (!isWritable(ctx.world, host)) return lockErrorText(ctx.world, host, 'file-replication_cfg');
  writeJobs(
    ctx,
    host,
    jobsOf(ctx.world, host).filter(({ id }) => id !== job.id),
  );
  logRun(ctx, run, 'job removed');
  return undefined;
}
