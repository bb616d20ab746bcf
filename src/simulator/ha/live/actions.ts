/**
 * The actions of the local resource manager (LRM) on guests. The first call starts an action; later calls poll it
 * until it ends.
 */

import { findGuest } from '../../guests/config.ts';
import { runningGuest, shutDownGuest, stopGuest } from '../../guests/lifecycle.ts';
import { startUnlockedGuest } from '../../guests/locks.ts';
import { guestRefusalText, startWarnings } from '../../guests/texts.ts';
import type { Context } from '../../kernel/types.ts';
import { migrationOf } from '../../migration/state.ts';
import { startMigration } from '../../migration/steps.ts';
import { migrationRefusalText } from '../../migration/texts.ts';
import type { Migration, MigrationMode } from '../../migration/types.ts';
import { isReplicating } from '../../replication/run.ts';
import { logTask } from '../../tasks/tasks.ts';
import type { ActionProgress } from '../environment.ts';
import type { MoveKind } from '../types.ts';
import { beginGuestTask, currentTask, endGuestTask } from './guest-tasks.ts';
import type { ServiceGuest } from './service-guests.ts';
import type { HaWorld } from './types.ts';

/** Starts a guest, or polls a start in progress. */
export function startService<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
): ActionProgress {
  const { kind, vmid } = service;
  const guest = runningGuest(ctx.world, host, vmid);
  if (guest === undefined) {
    const upid = beginGuestTask(ctx, host, service, 'start');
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

/** Shuts a guest down, or stops it immediately if the timeout is 0. */
export function stopService<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  service: ServiceGuest,
  timeoutS: number | undefined,
): ActionProgress {
  const { vmid } = service;
  if (runningGuest(ctx.world, host, vmid) === undefined) {
    endGuestTask(ctx, host, service, 'OK');
    return 'done';
  }
  beginGuestTask(ctx, host, service, timeoutS === 0 ? 'stop' : 'shutdown');
  if (timeoutS === 0) stopGuest(ctx, host, vmid);
  else shutDownGuest(ctx, host, vmid);
  return 'busy';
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
  endGuestTask(ctx, host, service, 'OK');
  if (findGuest(ctx.world, host, vmid)?.node === target) return 'done';
  const task = beginGuestTask(ctx, host, service, 'migrate');
  const refusal = startMigration(ctx, host, { vmid, target, mode, withLocalDisks: true, task });
  if (refusal === undefined) return 'busy';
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
  if (migration !== undefined) {
    const { result } = migration;
    if (result === undefined) return 'busy';
    endGuestTask(ctx, host, service, result === 'ok' ? 'OK' : result.error);
    return result === 'ok' ? 'done' : 'failed';
  }
  const isRunning = runningGuest(ctx.world, host, vmid) !== undefined;
  if (isRunning && (move === 'relocate' || kind.type === 'lxc')) {
    return stopService(ctx, host, service, undefined) === 'failed' ? 'failed' : 'busy';
  }
  // A migration waits for the guest's lock, which a running replication job holds.
  if (isReplicating(ctx.world, host, vmid)) return 'busy';
  return beginMove(ctx, host, service, target, isRunning ? 'live' : 'offline');
}
