/**
 * Implements the `startall` task, with which the `pve-guests` unit starts a node's `onboot` guests. The unit is
 * `activating` until the task ends.
 */

import { runningGuest } from '../../guests/lifecycle.ts';
import {
  BACKUP_BUSY_MESSAGE,
  BACKUP_LOCK,
  removeBackupLocks,
  startUnlockedGuest,
} from '../../guests/locks.ts';
import { startupOf } from '../../guests/startup.ts';
import { guestRefusalText, startWarnings } from '../../guests/texts.ts';
import type { Vmid } from '../../guests/types.ts';
import type { Context } from '../../kernel/types.ts';
import { isHeld } from '../../os/locks.ts';
import { completeStart, holdStart } from '../../os/units.ts';
import { hasQuorum } from '../../pmxcfs/cluster-status.ts';
import { readNodeConfig } from '../../pmxcfs/node-config.ts';
import { isOn } from '../../settings/values.ts';
import { endTask, logTask } from '../../tasks/tasks.ts';
import { parseUpid } from '../../tasks/upid.ts';
import {
  type BulkTask,
  beginTask,
  GUESTS_UNIT,
  logBulkTask,
  type NodeGuest,
  nodeGuests,
  POLL_MS,
} from './node-guests.ts';
import type { HaWorld, StartAll } from './types.ts';

/** The default delay after starting a VM, so that they do not all boot at once. */
const VM_DELAY_S = 3;

function scheduleStep<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  state: StartAll,
  delayMs: number,
): void {
  state.timer = ctx.schedule(delayMs, 'ha.start-guests', { host });
}

/** Schedules `startall` once systemd has started the unit's process. */
export function beginStartAll<W extends HaWorld>(ctx: Context<W>, host: string, pid: number): void {
  const own = ctx.world.ha.hosts[host] ?? { watchdogs: {} };
  ctx.world.ha.hosts[host] = own;
  own.startAll = { pid };
  holdStart(ctx, host, GUESTS_UNIT, pid);
  const delayS = Number(readNodeConfig(ctx.world, host)['startall-onboot-delay'] ?? 0);
  scheduleStep(ctx, host, own.startAll, delayS * 1000);
}

/** Makes a task that is waiting for quorum check again. */
export function wakeStartAll<W extends HaWorld>(ctx: Context<W>, host: string): void {
  const state = ctx.world.ha.hosts[host]?.startAll;
  if (state && state.timer === undefined) scheduleStep(ctx, host, state, POLL_MS);
}

/** Ends the task with this status, if it runs. */
export function endStartAll<W extends HaWorld>(ctx: Context<W>, host: string, status: string): void {
  const own = ctx.world.ha.hosts[host];
  const state = own?.startAll;
  if (!own || !state) return;
  ctx.cancel(state.timer);
  delete own.startAll;
  if (state.upid !== undefined) endTask(ctx, host, state.upid, status);
  completeStart(ctx, host, GUESTS_UNIT);
}

/** Starts one guest. Returns the delay before the next one, in seconds. */
function startOne<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  task: BulkTask,
  { vmid, kind, config }: NodeGuest,
): number {
  logBulkTask(ctx, host, task, `Starting ${kind.noun} ${vmid}`);
  const workerPid = parseUpid(task.upid)?.pid ?? task.pid;
  const upid = beginTask(ctx, host, workerPid, { type: `${kind.task}start`, id: vmid });
  const result = startUnlockedGuest(ctx, host, vmid);
  for (const warning of result.ok ? [] : startWarnings(vmid, result)) logTask(ctx, host, upid, warning);
  const status = result.ok ? 'OK' : guestRefusalText(host, kind, vmid, result);
  endTask(ctx, host, upid, status);
  if (!result.ok) {
    logBulkTask(ctx, host, task, `Starting ${kind.noun} ${vmid} failed: ${status.trimEnd()}`);
    return 0;
  }
  const { upS } = startupOf(config);
  if (upS) logBulkTask(ctx, host, task, `Waiting for ${upS} seconds (startup delay)`);
  return upS ?? (kind.type === 'qemu' ? VM_DELAY_S : 0);
}

/** Removes the backup locks and returns the guests with `onboot` set. Requires quorum. */
function prepare<W extends HaWorld>(ctx: Context<W>, host: string, task: BulkTask): Vmid[] {
  if (isHeld(ctx.world, host, BACKUP_LOCK.name))
    for (const line of BACKUP_BUSY_MESSAGE.split('\n')) logBulkTask(ctx, host, task, line);
  else {
    for (const text of removeBackupLocks(ctx, host)) {
      logTask(ctx, host, task.upid, text);
      ctx.emit('ha.guests-said', { pid: task.pid, text, isWarning: true }, host);
    }
  }
  return nodeGuests(ctx.world, host)
    .filter(({ config }) => isOn(config.onboot) && !isOn(config.template))
    .map(({ vmid }) => vmid);
}

/** Waits for quorum, or starts the next guest. */
export function stepStartAll<W extends HaWorld>(ctx: Context<W>, { host }: { host: string }): void {
  const state = ctx.world.ha.hosts[host]?.startAll;
  if (!state) return;
  delete state.timer;
  const { pid } = state;
  const isNew = state.upid === undefined;
  // During boot, the pid that follows each unit's pid is left free.
  state.upid ??= beginTask(ctx, host, pid, { type: 'startall', id: '', workerPid: pid + 1 });
  const task = { pid, upid: state.upid };
  const isQuorate = hasQuorum(ctx.world, host);
  if (state.waiting === undefined) {
    if (isNew && !isQuorate) logBulkTask(ctx, host, task, 'waiting for quorum ...');
    if (!isQuorate) return;
    if (!isNew) logBulkTask(ctx, host, task, 'got quorum');
    state.waiting = prepare(ctx, host, task);
  }
  const vmid = state.waiting.shift();
  if (vmid === undefined || !isQuorate) {
    endStartAll(ctx, host, vmid === undefined ? 'OK' : 'cluster not ready - no quorum?');
    return;
  }
  const guest = nodeGuests(ctx.world, host).find((other) => other.vmid === vmid);
  const delayS = guest && !runningGuest(ctx.world, host, vmid) ? startOne(ctx, host, task, guest) : 0;
  scheduleStep(ctx, host, state, delayS * 1000);
}
