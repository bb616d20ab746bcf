/**
 * The actions of the local resource manager (LRM) on guests. The first call starts an action; later calls poll it
 * until it ends.
 */

import { findGuest, guestConfig } from '../../guests/config.ts';
import { guestKindOf } from '../../guests/kinds.ts';
import { runningGuest, shutDownGuest, stopGuest } from '../../guests/lifecycle.ts';
import { configLock, migrationLock, startUnlockedGuest } from '../../guests/locks.ts';
import { guestRefusalText, startWarnings } from '../../guests/texts.ts';
import type { Context } from '../../kernel/types.ts';
import { startMigration } from '../../migration/on-demand.ts';
import { migrationOf } from '../../migration/state.ts';
import { abortedText, migrationRefusalText } from '../../migration/texts.ts';
import type { Migration, MigrationMode } from '../../migration/types.ts';
import { holdsLock, type LockAnswer, lockTimeoutText, releaseLocks } from '../../os/locks.ts';
import { clockText, dateText, wallTime } from '../../os/wall-clock.ts';
import { logTask, requestTaskLock, workerPid } from '../../tasks/tasks.ts';
import type { Upid } from '../../tasks/types.ts';
import type { ActionProgress } from '../environment.ts';
import type { MoveKind } from '../types.ts';
import { beginGuestTask, currentTask, endGuestTask, isTaskFor } from './guest-tasks.ts';
import type { ServiceGuest } from './service-guests.ts';
import type { HaWorld } from './types.ts';

/** The time that a guest has for its shutdown unless the request names another. Then it is stopped. */
const SHUTDOWN_TIMEOUT_S = 60;

/** The action's progress if its task has not got the lock: `busy` while it waits, and `failed` after the timeout. */
function withoutLock<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  answer: LockAnswer,
  error: string,
): ActionProgress | undefined {
  if (answer === 'blocked' || answer === 'waiting') return 'busy';
  if (answer !== 'timeout') return undefined;
  endGuestTask(ctx, host, service, error);
  return 'failed';
}

/** Asks for a lock. Returns the action's progress unless the task has it. */
function takeLock<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  upid: Upid,
  lock: ReturnType<typeof configLock>,
): ActionProgress | undefined {
  return withoutLock(ctx, host, service, requestTaskLock(ctx, host, upid, lock), lockTimeoutText(lock));
}

/** Starts a guest, or polls a start in progress. */
export function startService<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
): ActionProgress {
  const { kind, vmid } = service;
  const guest = runningGuest(ctx.world, host, vmid);
  if (!guest) {
    const upid = beginGuestTask(ctx, host, service, 'start');
    const held = takeLock(ctx, host, service, upid, configLock(kind, vmid));
    if (held) return held;
    const started = startUnlockedGuest(ctx, host, vmid);
    if (started.ok) return 'busy';
    for (const warning of startWarnings(vmid, started)) logTask(ctx, host, upid, warning);
    endGuestTask(ctx, host, service, guestRefusalText(host, kind, vmid, started));
    return 'failed';
  }
  if (guest.phase === 'starting') return 'busy';
  endGuestTask(ctx, host, service, 'OK');
  return 'done';
}

/** Shuts a guest down, or stops it immediately if the timeout is 0. This fails if the guest is locked. */
export function stopService<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  timeoutS: number | undefined,
): ActionProgress {
  const { kind, vmid } = service;
  if (!runningGuest(ctx.world, host, vmid)) {
    endGuestTask(ctx, host, service, 'OK');
    return 'done';
  }
  const upid = beginGuestTask(ctx, host, service, timeoutS === 0 ? 'stop' : 'shutdown');
  const lock = configLock(kind, vmid);
  const answer = requestTaskLock(ctx, host, upid, lock);
  const held = withoutLock(ctx, host, service, answer, lockTimeoutText(lock));
  if (held) return held;
  if (answer !== 'own') {
    const setting = guestConfig(ctx.world, host, kind.type, vmid)?.lock;
    if (setting !== undefined && !(setting === 'mounted' && timeoutS === 0)) {
      endGuestTask(
        ctx,
        host,
        service,
        guestRefusalText(host, kind, vmid, { reason: 'locked', lock: setting }),
      );
      return 'failed';
    }
    if (timeoutS !== 0)
      ctx.schedule((timeoutS ?? SHUTDOWN_TIMEOUT_S) * 1000, 'ha.force-stop', { host, vmid, upid });
  }
  if (timeoutS === 0) stopGuest(ctx, host, vmid);
  else shutDownGuest(ctx, host, vmid);
  return 'busy';
}

/** Stops a guest that has not shut down in time. */
export function forceStop<W extends HaWorld>(
  ctx: Context<W>,
  { host, vmid, upid }: { host: string; vmid: string; upid: Upid },
): void {
  const guest = runningGuest(ctx.world, host, vmid);
  if (!guest) return;
  if (!holdsLock(ctx.world, host, workerPid(upid), configLock(guestKindOf(guest.type), vmid).name)) return;
  if (guest.type === 'qemu')
    logTask(ctx, host, upid, 'VM quit/powerdown failed - terminating now with SIGTERM');
  stopGuest(ctx, host, vmid);
}

/** Takes the two locks of a migration. Returns the action's progress unless the task has both. */
function lockForMove<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  upid: Upid,
): ActionProgress | undefined {
  const [outer, inner] = [migrationLock(service.vmid), configLock(service.kind, service.vmid)];
  const held = takeLock(ctx, host, service, upid, outer);
  if (held) return held;
  const answer = requestTaskLock(ctx, host, upid, inner);
  if (answer === 'timeout') {
    const time = wallTime(ctx.world, host, ctx.nowMs);
    const line = abortedText(inner.timeoutS * 1000, lockTimeoutText(inner));
    logTask(ctx, host, upid, `${dateText(time)} ${clockText(time)} ${line}`);
  }
  const progress = withoutLock(ctx, host, service, answer, 'migration aborted');
  // The LRM may never poll this task again, so it must not hold anything while it waits.
  if (progress === 'busy') releaseLocks(ctx.world, host, workerPid(upid), ({ name }) => name === outer.name);
  return progress;
}

/** The guest's migration that this LRM started and whose result it has not yet handled. */
function ownMigration(world: HaWorld, host: string, { vmid }: ServiceGuest): Migration | undefined {
  const task = currentTask(world, host, vmid);
  const migration = migrationOf(world, host, vmid);
  return task !== undefined && migration?.task === task ? migration : undefined;
}

function beginMove<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  target: string,
  mode: MigrationMode,
): ActionProgress {
  const { kind, vmid } = service;
  // End the shutdown task that may have preceded the move.
  const hasArrived = findGuest(ctx.world, host, vmid)?.node === target;
  if (hasArrived || !isTaskFor(ctx.world, host, vmid, 'migrate')) endGuestTask(ctx, host, service, 'OK');
  if (hasArrived) return 'done';
  const task = beginGuestTask(ctx, host, service, 'migrate');
  const held = lockForMove(ctx, host, service, task);
  if (held) return held;
  const refusal = startMigration(ctx, host, { vmid, target, mode, withLocalDisks: true, task });
  if (!refusal) return 'busy';
  endGuestTask(ctx, host, service, migrationRefusalText(host, kind, vmid, refusal));
  return 'failed';
}

/**
 * Moves a guest. `migrate` moves a running VM live; `relocate` shuts it down first. Containers are always shut down.
 */
export function moveService<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  target: string,
  move: MoveKind,
): ActionProgress {
  const { kind, vmid } = service;
  const migration = ownMigration(ctx.world, host, service);
  if (migration) {
    const { result } = migration;
    if (!result) return 'busy';
    endGuestTask(ctx, host, service, result === 'ok' ? 'OK' : result.error);
    return result === 'ok' ? 'done' : 'failed';
  }
  const isRunning = runningGuest(ctx.world, host, vmid) !== undefined;
  if (isRunning && (move === 'relocate' || kind.type === 'lxc')) {
    return stopService(ctx, host, service, undefined) === 'failed' ? 'failed' : 'busy';
  }
  return beginMove(ctx, host, service, target, isRunning ? 'live' : 'offline');
}
