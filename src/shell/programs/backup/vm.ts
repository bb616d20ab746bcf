/** `vzdump` of a VM: QEMU itself copies its disks as they were when the backup began. */

import { dataBytes, type SavedVolume, saveVolume } from '#simulator/guests/backup.ts';
import { hasAgent } from '#simulator/guests/config-text.ts';
import { guestDisks } from '#simulator/guests/disks.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { backupProcessLock } from '#simulator/guests/locks.ts';
import { setPaused } from '#simulator/guests/pausing.ts';
import { skippedFreezeLines } from '#simulator/guests/skipped-freeze.ts';
import { randomGuid } from '#simulator/hardware/disks.ts';
import { bytesText, durationText } from '#simulator/os/format.ts';
import { addLocks, releaseLocks } from '#simulator/os/locks.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { isVolumeStalled } from '#simulator/storage/guest-writes.ts';
import { openDisk } from '#simulator/storage/open-disk.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Resume, Wait } from '../../types.ts';
import { withOpenVolumes } from '../guest/open-volumes.ts';
import { shutDownLocalGuest, startLocalGuest } from '../guest/start-stop.ts';
import { type BackupJob, includedDisks, logMode } from './job.ts';
import { checkArchiveSpace } from './write-error.ts';

/** Bytes per second for archiving data, and for skipping zeros. */
const WRITE_RATE = 200 * 2 ** 20;
const ZERO_RATE = 4 * 2 ** 30;
const SECOND_MS = 1000;
/** Interval between progress lines. */
const PROGRESS_INTERVAL_S = 3;
/** Shutdown timeout in seconds. */
const SHUTDOWN_S = 600;

function describe({ text: { config }, logLine }: BackupJob): void {
  if (config.name !== undefined) logLine(`VM Name: ${config.name}`);
  for (const { key, volume, options, isCdrom } of guestDisks(config)) {
    if (isCdrom || key.startsWith('unused')) continue;
    if (options.backup === '0') logLine(`exclude disk '${key}' '${volume}' (backup=no)`);
    else logLine(`include disk '${key}' '${volume}' ${options.size ?? ''}`);
  }
}

function speed(bytes: number, seconds: number): string {
  return bytes === 0 ? '0 B/s' : `${bytesText(bytes / seconds, 1)}/s`;
}

/** Whether QEMU, which does the copying, has been stopped. After a shutdown it stays until the backup has ended. */
function wasStopped({ worker: { ctx, host }, vmid, isRunning }: BackupJob, sinceSeq: number): boolean {
  if (!isRunning || runningGuest(ctx.world, host, vmid) !== undefined) return false;
  const end = ctx.world.events.findLast(
    (event) => event.seq <= sinceSeq || (isEventOfType(event, 'guests.ended') && event.data.vmid === vmid),
  );
  return isEventOfType(end, 'guests.ended') && end.seq > sinceSeq && end.data.reason === 'stop';
}

/** Waits for the duration of the copy and logs its progress. */
function* transfer(job: BackupJob, volumes: readonly SavedVolume[]): Generator<Wait, void, Resume> {
  const { logLine } = job;
  const sinceSeq = job.worker.ctx.world.events.at(-1)?.seq ?? 0;
  const total = volumes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const data = volumes.reduce((sum, { content }) => sum + dataBytes(content), 0);
  const copyS = data / Math.min(WRITE_RATE, job.limit) + (total - data) / ZERO_RATE;
  const lastsS = Math.max(1, Math.ceil(copyS));
  for (let [atS, beforeS] = [0, 0]; atS < lastsS; beforeS = atS) {
    atS = Math.min(lastsS, atS + PROGRESS_INTERVAL_S);
    yield { for: 'time', ms: (atS - beforeS) * SECOND_MS };
    if (wasStopped(job, sinceSeq)) fail(`VM ${job.vmid} not running`);
    const share = atS / lastsS;
    const error = checkArchiveSpace(job, data * share);
    if (error) fail(error);
    const percent = String(Math.floor(share * 100)).padStart(3);
    const amount = `${bytesText(total * share, 1)} of ${bytesText(total, 1)}`;
    const rates = `read: ${speed(total / lastsS, 1)}, write: ${speed(data / lastsS, 1)}`;
    logLine(`${percent}% (${amount}) in ${durationText(atS)}, ${rates}`);
  }
  const zeros = total - data;
  if (zeros > 0)
    logLine(`backup is sparse: ${bytesText(zeros)} (${Math.floor((zeros / total) * 100)}%) total zero data`);
  logLine(`transferred ${bytesText(total)} in ${lastsS} seconds (${speed(total, lastsS)})`);
}

/**
 * Copies the current content of the disks included in the backup.
 * @throws PveError if a volume does not exist
 */
function copyDisks(job: BackupJob): readonly SavedVolume[] {
  const { ctx, host } = job.worker;
  return includedDisks(job).map(
    (disk) => saveVolume(ctx, host, 'qemu', disk) ?? fail(`volume '${disk.volume}' does not exist`),
  );
}

/** Asks ZFS for the size of each disk, which fails while its pool is suspended. */
function checkSizes(job: BackupJob): void {
  const { ctx, host } = job.worker;
  for (const { volume } of includedDisks(job)) {
    const disk = isVolumeStalled(ctx.world, host, volume) && openDisk(ctx.world, host, volume);
    if (disk && !disk.ok)
      fail(`cannot determine size and format of volume '${volume}' - ${storageRefusalText(disk.refusal)}`);
  }
}

/** Whether the VM is in the state `io-error`. A backup does not count that as paused, and so resumes it. */
function isHalted({ ctx, host }: BackupJob['worker'], vmid: string): boolean {
  return runningGuest(ctx.world, host, vmid)?.outOfSpace === 'io-error';
}

/** Stops, suspends or freezes a running VM so that its disks are consistent. */
function* quiesce({ worker, vmid, mode, logLine, text }: BackupJob): Generator<Wait, void, Resume> {
  const { ctx, host } = worker;
  if (mode === 'stop') {
    logLine('stopping virtual guest');
    if (!(yield* shutDownLocalGuest(worker, vmid, SHUTDOWN_S)))
      fail('VM quit/powerdown failed - got timeout');
  } else if (mode === 'suspend') {
    logLine('suspending guest');
    setPaused(ctx, host, vmid, true);
  } else if (hasAgent(text.config) && isHalted(worker, vmid)) {
    const skipped = isPveAtLeast(ctx.world.os[host], '9.2')
      ? 'guest filesystem freeze -'
      : "guest-agent 'fs-freeze',";
    logLine(`skipping ${skipped} agent configured but not running?`);
  } else if (hasAgent(text.config) && runningGuest(ctx.world, host, vmid)?.phase === 'up') {
    logLine("issuing guest-agent 'fs-freeze' command");
    logLine("issuing guest-agent 'fs-thaw' command");
  } else for (const line of skippedFreezeLines(ctx.world, host, vmid)) logLine(line);
}

/**
 * Backs up a VM and returns the saved volumes.
 * @throws PveError
 */
export function* backUpVm(job: BackupJob): Generator<Wait, readonly SavedVolume[], Resume> {
  const { worker, kind, vmid, mode, isRunning, archive, logLine } = job;
  const { ctx, host } = worker;
  checkSizes(job);
  if (mode === 'snapshot') describe(job);
  logMode(job, mode);
  if (mode !== 'snapshot') describe(job);
  const sinceMs = ctx.nowMs;
  const isStopped = mode === 'stop';
  if (isRunning && isStopped) yield* quiesce(job);
  if (Object.keys(job.text.snapshots).length > 0) logLine('snapshots found (not included into backup)');
  logLine(`creating vzdump archive '${archive}'`);
  if (isRunning && !isStopped) yield* quiesce(job);
  if (isStopped) logLine('starting kvm to execute backup task');
  const volumes = copyDisks(job);
  if (isPveAtLeast(ctx.world.os[host], '9.2')) logLine('starting backup via QMP command');
  logLine(`started backup task '${randomGuid(ctx).toLowerCase()}'`);
  if (isRunning && isStopped) yield* startLocalGuest(worker, kind, vmid);
  if (mode === 'suspend' || isHalted(worker, vmid)) setPaused(ctx, host, vmid, false);
  const pause = mode === 'snapshot' ? '' : ` after ${Math.floor((ctx.nowMs - sinceMs) / SECOND_MS)} seconds`;
  if (isRunning) logLine(`resuming VM again${pause}`);
  const sources = volumes.map(({ volume }) => volume);
  const { workerPid: pid = 0 } = worker;
  const qemu = backupProcessLock(vmid);
  addLocks(ctx.world, host, { pid }, [qemu]);
  try {
    yield* withOpenVolumes(worker, sources, transfer(job, volumes));
  } finally {
    releaseLocks(ctx.world, host, pid, ({ name }) => name === qemu);
  }
  if (isRunning) return volumes;
  logLine(
    runningGuest(ctx.world, host, vmid)
      ? "kvm status changed after backup ('running') - keep VM running"
      : 'stopping kvm after backup task',
  );
  return volumes;
}
