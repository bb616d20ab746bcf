/** Starts and stops guests from a task worker, waiting for completion. */
import { cloudInitDrive } from '#simulator/guests/cloud-init.ts';
import { GENERATING_ISO_MESSAGE } from '#simulator/guests/cloud-init-drive.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import {
  type GuestResult,
  runningGuest,
  shutDownGuest,
  startGuest,
  stopGuest,
} from '#simulator/guests/lifecycle.ts';
import { guestRefusalText, startWarnings } from '#simulator/guests/texts.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';

const POLL_MS = 100;
const SECOND_MS = 1000;
/** A generous upper bound for starting or killing a guest's process, in seconds. */
const START_STOP_TIMEOUT_S = 60;

/** Checks whether the guest is running on this host. */
export function isRunning({ ctx, host }: Pick<Process, 'ctx' | 'host'>, vmid: string): boolean {
  return runningGuest(ctx.world, host, vmid) !== undefined;
}

/** Polls until `isDone` is true or the time limit expires. Returns whether it became true. */
function* pollUntil(isDone: () => boolean, limitS: number): Generator<Wait, boolean, Resume> {
  for (let waitedMs = 0; waitedMs < limitS * SECOND_MS; waitedMs += POLL_MS) {
    if (isDone()) return true;
    yield { for: 'time', ms: POLL_MS };
  }
  return isDone();
}

/** Starts the guest, retrying every second while the device of a ZFS volume has not yet appeared. */
function* startOnceReady({ ctx, host }: Process, vmid: string): Generator<Wait, GuestResult, Resume> {
  for (let triedS = 1; ; triedS++) {
    const result = startGuest(ctx, host, vmid);
    const isLate =
      !result.ok && result.reason === 'disk-missing' && result.refusal.rule === 'volume.no-device';
    if (!isLate || triedS >= result.refusal.timeoutS) return result;
    yield { for: 'time', ms: SECOND_MS };
  }
}

/**
 * Starts a guest on this node.
 * @throws PveError with the reason why it cannot start
 */
export function* startLocalGuest(process: Process, kind: GuestKind, vmid: string): ProgramRun {
  const { ctx, host } = process;
  const result = yield* startOnceReady(process, vmid);
  if (!result.ok) {
    for (const warning of startWarnings(vmid, result)) process.err(`${warning}\n`);
    fail(guestRefusalText(host, kind, vmid, result));
  }
  const config = kind.type === 'qemu' ? guestConfig(ctx.world, host, 'qemu', vmid) : undefined;
  if (config && cloudInitDrive(config)) process.out(GENERATING_ISO_MESSAGE);
  yield* pollUntil(() => runningGuest(ctx.world, host, vmid)?.phase !== 'starting', START_STOP_TIMEOUT_S);
  return 0;
}

/** Stops a guest immediately. Does nothing if it is not running. */
export function* stopLocalGuest(process: Process, vmid: string): ProgramRun {
  stopGuest(process.ctx, process.host, vmid);
  yield* pollUntil(() => !isRunning(process, vmid), START_STOP_TIMEOUT_S);
  return 0;
}

/** Requests a clean shutdown. Returns whether the guest stopped in time. */
export function* shutDownLocalGuest(
  process: Process,
  vmid: string,
  timeoutS: number,
): Generator<Wait, boolean, Resume> {
  if (!isRunning(process, vmid)) return true;
  shutDownGuest(process.ctx, process.host, vmid);
  return yield* pollUntil(() => !isRunning(process, vmid), timeoutS);
}
