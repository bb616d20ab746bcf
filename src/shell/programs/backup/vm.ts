/** `vzdump` of a VM: QEMU itself copies its disks as they were when the backup began. */
import { dataBytes, type SavedVolume, saveVolume } from '../../../simulator/guests/backup.ts';
import { hasAgent } from '../../../simulator/guests/config-text.ts';
import { guestDisks } from '../../../simulator/guests/disks.ts';
import { runningGuest } from '../../../simulator/guests/lifecycle.ts';
import { setPaused } from '../../../simulator/guests/pausing.ts';
import { randomGuid } from '../../../simulator/hardware/disks.ts';
import { bytesText, durationText } from '../../../simulator/os/amounts.ts';
import { fail } from '../../pve-cli/failure.ts';
import type { Resume, Wait } from '../../types.ts';
import { shutDownHere, startHere } from '../guest/running.ts';
import { type BackupJob, includedDisks, sayMode } from './job.ts';

/** Bytes per second for archiving data, and for skipping zeros. */
const WRITE_RATE = 200 * 2 ** 20;
const ZERO_RATE = 4 * 2 ** 30;
const SECOND_MS = 1000;
/** Interval between progress lines. */
const TELL_S = 3;
/** Shutdown timeout in seconds. */
const SHUTDOWN_S = 600;

function describe({ text: { config }, vmid, say }: BackupJob): void {
  say(`VM Name: ${config.name ?? `VM ${vmid}`}`);
  for (const { key, volume, options, isCdrom } of guestDisks(config)) {
    if (isCdrom || key.startsWith('unused')) continue;
    if (options.backup === '0') say(`exclude disk '${key}' '${volume}' (backup=no)`);
    else say(`include disk '${key}' '${volume}' ${options.size ?? ''}`);
  }
}

function speed(bytes: number, seconds: number): string {
  return bytes === 0 ? '0 B/s' : `${bytesText(bytes / seconds, 1)}/s`;
}

/** Waits for the duration of the copy and logs its progress. */
function* transfer({ say }: BackupJob, volumes: readonly SavedVolume[]): Generator<Wait, void, Resume> {
  const total = volumes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const data = volumes.reduce((sum, { content }) => sum + dataBytes(content), 0);
  const lastsS = Math.max(1, Math.ceil(data / WRITE_RATE + (total - data) / ZERO_RATE));
  for (let [atS, beforeS] = [0, 0]; atS < lastsS; beforeS = atS) {
    atS = Math.min(lastsS, atS + TELL_S);
    yield { for: 'time', ms: (atS - beforeS) * SECOND_MS };
    const share = atS / lastsS;
    const percent = String(Math.floor(share * 100)).padStart(3);
    const amount = `${bytesText(total * share, 1)} of ${bytesText(total, 1)}`;
    const rates = `read: ${speed(total / lastsS, 1)}, write: ${speed(data / lastsS, 1)}`;
    say(`${percent}% (${amount}) in ${durationText(atS)}, ${rates}`);
  }
  const zeros = total - data;
  if (zeros > 0)
    say(`backup is sparse: ${bytesText(zeros)} (${Math.floor((zeros / total) * 100)}%) total zero data`);
  say(`transferred ${bytesText(total)} in ${lastsS} seconds (${speed(total, lastsS)})`);
}

/** The disks as they are now. @throws Failure */
function copyDisks(job: BackupJob): readonly SavedVolume[] {
  const { ctx, host } = job.worker;
  return includedDisks(job).map(
    (disk) => saveVolume(ctx, host, 'qemu', disk) ?? fail(`volume '${disk.volume}' does not exist`),
  );
}

/** Stops, suspends or freezes a running VM so that its disks are consistent. */
function* settle({ worker, vmid, mode, say, text }: BackupJob): Generator<Wait, void, Resume> {
  const { ctx, host } = worker;
  if (mode === 'stop') {
    say('stopping virtual guest');
    if (!(yield* shutDownHere(worker, vmid, SHUTDOWN_S))) fail('VM quit/powerdown failed - got timeout');
  } else if (mode === 'suspend') {
    say('suspending guest');
    setPaused(ctx, host, vmid, true);
  } else if (hasAgent(text.config) && runningGuest(ctx.world, host, vmid)?.phase === 'up') {
    say("issuing guest-agent 'fs-freeze' command");
    say("issuing guest-agent 'fs-thaw' command");
  }
}

/**
 * Backs up a VM and returns the saved volumes.
 * @throws Failure
 */
export function* backUpVm(job: BackupJob): Generator<Wait, readonly SavedVolume[], Resume> {
  const { worker, kind, vmid, mode, isRunning, archive, say } = job;
  const { ctx, host } = worker;
  if (mode === 'snapshot') describe(job);
  sayMode(job, mode);
  if (mode !== 'snapshot') describe(job);
  const sinceMs = ctx.nowMs;
  const isStopped = mode === 'stop';
  if (isRunning && isStopped) yield* settle(job);
  say(`creating vzdump archive '${archive}'`);
  if (isRunning && !isStopped) yield* settle(job);
  if (isStopped) say('starting kvm to execute backup task');
  const volumes = copyDisks(job);
  say(`started backup task '${randomGuid(ctx).toLowerCase()}'`);
  if (isRunning && isStopped) yield* startHere(worker, kind, vmid);
  if (mode === 'suspend') setPaused(ctx, host, vmid, false);
  const pause = mode === 'snapshot' ? '' : ` after ${Math.floor((ctx.nowMs - sinceMs) / SECOND_MS)} seconds`;
  if (isRunning) say(`resuming VM again${pause}`);
  yield* transfer(job, volumes);
  if (!isRunning) say('stopping kvm after backup task');
  return volumes;
}
