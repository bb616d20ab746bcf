/** Sends one volume of a replication run, and handles a connection that breaks meanwhile. */

import type { Context } from '../kernel/types.ts';
import { type ConnectionState, connectionState } from '../pmxcfs/connection.ts';
import { copyFailureLines } from '../storage/copy-failure.ts';
import { copyVolume, estimateExport, type VolumeExport } from '../storage/copy-volume.ts';
import { holdForSend, isSending, releaseSendHolds } from '../storage/send-holds.ts';
import { SSH_BYTES_PER_SECOND } from '../storage/speeds.ts';
import { storageRefusalText } from '../storage/texts.ts';
import { nextTick, sendProgressLine } from '../storage/transfer.ts';
import { datasetOf } from '../storage/volumes.ts';
import { abortReplicationRun, scheduleStep } from './run.ts';
import { changeRun, logRun } from './run-state.ts';
import { stateOf } from './state.ts';
import { exportFailure, importCommand, noCommonBaseError } from './texts.ts';
import { connectVia, replicationTraffic } from './traffic.ts';
import type { ReplicationRun, ReplicationWorld, Transfer } from './types.ts';
import { commonBase, snapshotName } from './volumes.ts';

/** The duration of an SSH call to the other node. */
export const CALL_MS = 700;
const MEGABYTE = 1_000_000;

function exportOf(world: ReplicationWorld, run: ReplicationRun, volume: string): VolumeExport | 'conflict' {
  const { job, host } = run;
  const last = snapshotName(job, stateOf(world, host, job).last_sync);
  const found = commonBase(world, { host, job, volume, last });
  if (found === 'conflict') return found;
  const snapshot = snapshotName(job, run.startedAtS);
  return { volume, snapshot, target: job.target, ...(found === 'none' ? {} : { base: found.base }) };
}

/** Begins to send a volume. */
export function sendVolume<W extends ReplicationWorld>(
  ctx: Context<W>,
  started: ReplicationRun,
  volume: string,
): void {
  const wanted = exportOf(ctx.world, started, volume);
  if (wanted === 'conflict') {
    abortReplicationRun(ctx, started, noCommonBaseError(started.job.id, [volume]));
    return;
  }
  const what =
    wanted.base === undefined
      ? `full sync '${volume}' (${wanted.snapshot})`
      : `incremental sync '${volume}' (${wanted.base} => ${wanted.snapshot})`;
  const run = logRun(ctx, started, what);
  const estimated = estimateExport(ctx, run.host, wanted);
  if (!estimated.ok) {
    abortReplicationRun(ctx, run, storageRefusalText(estimated.refusal));
    return;
  }
  const { bytes, isCutShort, lines } = estimated.value;
  const limit = Number(run.job.rate ?? Number.POSITIVE_INFINITY) * MEGABYTE;
  const transfer: Transfer = {
    volume,
    ...(wanted.base === undefined ? {} : { base: wanted.base }),
    startedAtMs: ctx.nowMs,
    bytes,
    isCutShort,
    sshCommand: importCommand(ctx.world, run, wanted),
    bytesPerSecond: Math.min(SSH_BYTES_PER_SECOND, limit),
    ...connectVia(ctx.world, run.job.target, replicationTraffic(ctx.world, run)),
  };
  const from = wanted.base === undefined ? '' : `-I ${wanted.base} `;
  const command = `zfs send -Rpv ${from}-- ${datasetOf(ctx.world, run.host, volume)}@${wanted.snapshot}`;
  holdForSend(ctx.world, run.host, { pid: run.pid, command }, wanted);
  const sending = changeRun(ctx, logRun(ctx, run, ...lines), { transfer });
  const tick = nextTick(transfer, ctx.nowMs);
  scheduleStep(ctx, sending, tick.step, tick.ms);
}

/** The state of the transfer's connection. Its timeout counts from the run's last log line. */
function connectionOf(
  world: ReplicationWorld,
  { host, lines }: ReplicationRun,
  transfer: Transfer,
): ConnectionState {
  return connectionState(world, host, transfer, lines.at(-1)?.atMs ?? 0);
}

function abortOnDisconnect<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  transfer: Transfer,
): void {
  const run = logRun(ctx, before, 'client_loop: send disconnect: Broken pipe');
  abortReplicationRun(ctx, run, exportFailure(ctx.world, run, transfer));
}

/**
 * Returns whether the connection is open. If it is silent, schedules another check; if it is
 * lost or the send was killed, aborts the run.
 */
function checkConnection<W extends ReplicationWorld>(
  ctx: Context<W>,
  run: ReplicationRun,
  transfer: Transfer,
): boolean {
  if (!isSending(ctx.world, run.host, run.pid)) {
    abortReplicationRun(ctx, run, exportFailure(ctx.world, run, transfer));
    return false;
  }
  const state = connectionOf(ctx.world, run, transfer);
  if (state === 'lost') abortOnDisconnect(ctx, run, transfer);
  if (state === 'silent') scheduleStep(ctx, run, 'progress', 1000);
  return state === 'open';
}

/** Logs the progress of the transfer, once per second. */
export function logTransferProgress<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  transfer: Transfer,
): void {
  if (!checkConnection(ctx, before, transfer)) return;
  const { job, host, startedAtS } = before;
  const snapshot = `${datasetOf(ctx.world, host, transfer.volume)}@${snapshotName(job, startedAtS)}`;
  const run = logRun(ctx, before, sendProgressLine(ctx.world, host, snapshot, transfer));
  const tick = nextTick(transfer, ctx.nowMs);
  scheduleStep(ctx, run, tick.step, tick.ms);
}

/** Completes the transfer. The target then has the volume as of the run's snapshot. */
export function finishTransfer<W extends ReplicationWorld>(
  ctx: Context<W>,
  before: ReplicationRun,
  transfer: Transfer,
): void {
  if (!checkConnection(ctx, before, transfer)) return;
  const { host, job, startedAtS } = before;
  const { volume, base } = transfer;
  const snapshot = snapshotName(job, startedAtS);
  const wanted = { volume, snapshot, target: job.target, ...(base === undefined ? {} : { base }) };
  // Space may have been freed on the target meanwhile.
  const estimated = transfer.isCutShort ? estimateExport(ctx, host, wanted) : undefined;
  if (estimated?.ok && estimated.value.bytes > transfer.bytes) {
    const longer = { ...transfer, bytes: estimated.value.bytes, isCutShort: estimated.value.isCutShort };
    const tick = nextTick(longer, ctx.nowMs);
    scheduleStep(ctx, changeRun(ctx, before, { transfer: longer }), tick.step, tick.ms);
    return;
  }
  releaseSendHolds(ctx.world, host, before.pid);
  const failure = copyVolume(ctx, host, wanted);
  if (failure) {
    const { isInsecure } = replicationTraffic(ctx.world, before);
    const run = logRun(ctx, before, ...copyFailureLines(failure, job.target, isInsecure));
    abortReplicationRun(ctx, run, exportFailure(ctx.world, run, transfer, failure.exitCode));
    return;
  }
  const run = logRun(ctx, before, `successfully imported '${transfer.volume}'`);
  scheduleStep(ctx, changeRun(ctx, run, { transfer: undefined }), 'send', 0);
}
