/** Stopping `pve-guests`: the task `stopall` shuts the guests down in reverse start order. */
import { guestKindOf } from '../../guests/kinds.ts';
import { runningGuest, shutDownGuest, stopGuest } from '../../guests/lifecycle.ts';
import { configLock } from '../../guests/locks.ts';
import { startupOf } from '../../guests/startup.ts';
import type { Context } from '../../kernel/types.ts';
import { lockTimeoutText } from '../../os/locks.ts';
import { allocatePid } from '../../os/units.ts';
import { endTask, requestTaskLock } from '../../tasks/tasks.ts';
import { beginTask, GUESTS_UNIT, logBulkTask, nodeGuests, POLL_MS } from './node-guests.ts';
import type { HaWorld, StopAll } from './types.ts';

const TIMEOUT_S = 180;

/** Starts `stopall`. The unit does not stop until the guests have. */
export function beginStopAll<W extends HaWorld>(ctx: Context<W>, host: string): void {
  const os = ctx.world.os[host];
  const unit = os?.units[GUESTS_UNIT];
  const own = ctx.world.ha.hosts[host];
  if (!os || !unit || !own) return;
  const pid = allocatePid(os);
  own.stopAll = { pid, upid: beginTask(ctx, host, pid, { type: 'stopall', id: '' }), ending: [] };
  unit.isEndingWork = true;
  stepStopAll(ctx, { host });
}

/** Shuts down the running guests with the highest start order. */
function endNextGroup<W extends HaWorld>(ctx: Context<W>, host: string, state: StopAll): StopAll['ending'] {
  const running = nodeGuests(ctx.world, host)
    .filter(({ vmid }) => runningGuest(ctx.world, host, vmid) !== undefined && !state.skipped?.includes(vmid))
    .map((guest) => ({ ...guest, ...startupOf(guest.config) }))
    .reverse();
  return running
    .filter(({ order }) => order === running[0]?.order)
    .map(({ vmid, kind, downS = TIMEOUT_S }) => {
      logBulkTask(ctx, host, state, `Stopping ${kind.noun} ${vmid} (timeout = ${downS} seconds)`);
      const upid = beginTask(ctx, host, state.pid, { type: `${kind.task}shutdown`, id: vmid });
      return { vmid, upid, untilAtMs: ctx.nowMs + downS * 1000 };
    })
    .filter((guest) => advanceShutdown(ctx, host, state, guest));
}

/** Takes a guest's shutdown one step further. Returns false once its task has ended. */
function advanceShutdown<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  state: StopAll,
  { vmid, upid, untilAtMs }: StopAll['ending'][number],
): boolean {
  const guest = runningGuest(ctx.world, host, vmid);
  if (guest === undefined) {
    endTask(ctx, host, upid, 'OK');
    return false;
  }
  const lock = configLock(guestKindOf(guest.type), vmid);
  const answer = requestTaskLock(ctx, host, upid, lock);
  if (answer === 'free' || answer === 'acquired') shutDownGuest(ctx, host, vmid);
  else if (answer === 'own' && ctx.nowMs >= untilAtMs) stopGuest(ctx, host, vmid);
  else if (answer === 'timeout') {
    state.skipped = [...(state.skipped ?? []), vmid];
    endTask(ctx, host, upid, lockTimeoutText(lock));
  }
  return answer !== 'timeout';
}

/** Force-stops guests whose timeout has expired, and continues with the next group once all have stopped. */
export function stepStopAll<W extends HaWorld>(ctx: Context<W>, { host }: { host: string }): void {
  const own = ctx.world.ha.hosts[host];
  const state = own?.stopAll;
  const unit = ctx.world.os[host]?.units[GUESTS_UNIT];
  if (!own || !state || !unit) return;
  const left = state.ending.filter((guest) => advanceShutdown(ctx, host, state, guest));
  state.ending = left.length > 0 ? left : endNextGroup(ctx, host, state);
  if (state.ending.length > 0) {
    ctx.schedule(POLL_MS, 'ha.end-guests', { host });
    return;
  }
  delete own.stopAll;
  endTask(ctx, host, state.upid, 'OK');
  unit.isEndingWork = false;
}
