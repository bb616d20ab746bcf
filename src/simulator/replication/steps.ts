/** The steps of a run of a replication job (`PVE::Replication::replicate`). */

import { findGuest, guestConfig } from '../guests/config.ts';
import { hasAgent } from '../guests/config-text.ts';
import { runningGuest } from '../guests/lifecycle.ts';
import type { Context } from '../kernel/types.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { canReachNode } from '../pmxcfs/host-address.ts';
import { isVolumeStalled } from '../storage/guest-writes.ts';
import { openDisk } from '../storage/open-disk.ts';
import { deleteVolumeSnapshot, hasSnapshot, snapshotVolume } from '../storage/snapshots.ts';
import { storageRefusalText } from '../storage/texts.ts';
import { prepareTarget, removeJobAndReplicas } from './remote.ts';
import { abortReplicationRun, finishReplicationRun, scheduleStep } from './run.ts';
import { changeRun, logRun, runOf } from './run-state.ts';
import { CALL_MS, finishTransfer, logTransferProgress, sendVolume } from './sending.ts';
import { stateOf } from './state.ts';
import { replicationTraffic } from './traffic.ts';
import type { ReplicationRun, ReplicationStep, ReplicationWorld } from './types.ts';
import { replicatedVolumes, snapshotName, staleSnapshots } from './volumes.ts';

/** The time until the kernel reports an unreachable address. */
const NO_ROUTE_MS = 3100;

/** The value logged as `running`: a VM's pid, 1 for a container, or 0 if the guest is stopped. */
function runningValue(world: ReplicationWorld, { host, job }: ReplicationRun): number {
  const guest = runningGuest(world, host, job.guest);
  if (guest === undefined) return 0;
  return guest.type === 'qemu' ? guest.pid : 1;
}

/** Determines the volumes to replicate and schedules the call to the target. */
function prepare<W extends ReplicationWorld>(ctx: Context<W>, before: ReplicationRun): void {
  const { job, host } = before;
  const file = findGuest(ctx.world, host, job.guest);
  if (file?.node !== host) {
    finishReplicationRun(ctx, before, `guest '${job.guest}' is not on local node`);
    return;
  }
  const volumes = replicatedVolumes(ctx.world, host, file, job.removal === undefined ? 'run' : 'removal');
  if ('problem' in volumes) {
    finishReplicationRun(ctx, before, volumes.problem);
    return;
  }
  const kind = file.type === 'qemu' ? 'VM' : 'CT';
  const run = logRun(
    ctx,
    changeRun(ctx, before, { volumes, waiting: volumes }),
    `guest => ${kind} ${job.guest}, running => ${runningValue(ctx.world, before)}`,
    `volumes => ${volumes.join(',')}`,
  );
  // The source lists its own snapshots before it calls the target.
  for (const volume of volumes.filter((id) => isVolumeStalled(ctx.world, host, id))) {
    const disk = openDisk(ctx.world, host, volume);
    if (disk.ok) continue;
    finishReplicationRun(ctx, run, storageRefusalText(disk.refusal));
    return;
  }
  scheduleStep(ctx, run, 'call', canReachNode(ctx.world, host, job.target) ? CALL_MS : NO_ROUTE_MS);
}

/** Calls the target to prepare it or, for a deleted job, to remove the replicas. */
function call<W extends ReplicationWorld>(ctx: Context<W>, before: ReplicationRun): void {
  const { job, host } = before;
  const isRemoval = job.removal !== undefined;
  const problem = isRemoval ? removeJobAndReplicas(ctx, before) : prepareTarget(ctx, before);
  const run = runOf(ctx.world, host, job.id) ?? before;
  if (isRemoval || problem !== undefined) finishReplicationRun(ctx, run, problem);
  else scheduleStep(ctx, run, 'send', 0);
}

/**
 * Whether the guest's file systems can be frozen. A container is frozen by its host; a VM needs a running guest
 * agent.
 */
function canFreeze(world: ReplicationWorld, { host, job }: ReplicationRun): boolean {
  const guest = runningGuest(world, host, job.guest);
  if (guest?.type !== 'qemu') return guest !== undefined;
  return (
    guest.phase === 'up' && !guest.isHanging && hasAgent(guestConfig(world, host, 'qemu', job.guest) ?? {})
  );
}

function takeSnapshots<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
): ReplicationRun | undefined {
  let run = before;
  const name = snapshotName(run.job, run.startedAtS);
  const isFrozen = canFreeze(ctx.world, run);
  if (isFrozen) run = logRun(ctx, run, 'freeze guest filesystem');
  for (const volume of run.volumes) {
    run = logRun(ctx, run, `create snapshot '${name}' on ${volume}`);
    const taken = snapshotVolume(ctx, run.host, volume, name);
    if (taken.ok) continue;
    abortReplicationRun(ctx, run, storageRefusalText(taken.refusal));
    return undefined;
  }
  if (isFrozen) run = logRun(ctx, run, 'thaw guest filesystem');
  const rate = run.job.rate === undefined ? 'none' : `${run.job.rate} MByte/s`;
  const { isInsecure, network } = replicationTraffic(ctx.world, run);
  const over = network !== undefined && isPveAtLeast(ctx.world.os[run.host], '9.1') ? ` over ${network}` : '';
  return logRun(
    ctx,
    run,
    `using ${isInsecure ? 'insecure' : 'secure'} transmission${over}, rate limit: ${rate}`,
  );
}

/** Sends the next volume, or ends the run after the last one. */
function send<W extends ReplicationWorld>(ctx: Context<W>, before: ReplicationRun): void {
  const isFirst = before.waiting.length === before.volumes.length;
  const run = isFirst ? takeSnapshots(ctx, before) : before;
  if (run === undefined) return;
  const [volume, ...waiting] = run.waiting;
  if (volume === undefined) scheduleStep(ctx, run, 'end', CALL_MS);
  else sendVolume(ctx, changeRun(ctx, run, { waiting }), volume);
}

/**
 * Deletes the last run's snapshots here and all older ones on the target, and finishes the run. After a failover, this
 * node knows of no last run, so its old snapshots stay until the next run.
 */
function end<W extends ReplicationWorld>(ctx: Context<W>, before: ReplicationRun): void {
  const { job, host, startedAtS, volumes } = before;
  const name = snapshotName(job, startedAtS);
  let run = before;
  const last = snapshotName(job, stateOf(ctx.world, host, job).last_sync);
  for (const volume of volumes.filter((one) => hasSnapshot(ctx.world, host, one, last))) {
    run = logRun(ctx, run, `delete previous replication snapshot '${last}' on ${volume}`);
    deleteVolumeSnapshot(ctx, host, volume, last);
  }
  for (const volume of volumes) {
    for (const stale of staleSnapshots(ctx.world, job.target, volume, job, name)) {
      run = logRun(
        ctx,
        run,
        `(remote_finalize_local_job) delete stale replication snapshot '${stale}' on ${volume}`,
      );
      deleteVolumeSnapshot(ctx, job.target, volume, stale);
    }
  }
  finishReplicationRun(ctx, run);
}

/** Runs a scheduled step. Does nothing if its run has ended or been replaced. */
export function runReplicationStep<W extends ReplicationWorld>(
  ctx: Context<W>,
  of: { host: string; job: string; pid: number; step: ReplicationStep },
): void {
  const run = runOf(ctx.world, of.host, of.job);
  if (run === undefined || run.pid !== of.pid || run.result !== undefined) return;
  const { transfer } = run;
  if (of.step === 'prepare') prepare(ctx, run);
  else if (of.step === 'call') call(ctx, run);
  else if (of.step === 'send') send(ctx, run);
  else if (of.step === 'end') end(ctx, run);
  else if (transfer !== undefined)
    (of.step === 'progress' ? logTransferProgress : finishTransfer)(ctx, run, transfer);
}
