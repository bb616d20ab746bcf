/** Stopping `pve-guests`: the task `stopall` shuts the guests down in reverse start order. */
import { runningGuest, shutDownGuest, stopGuest } from '../../guests/lifecycle.ts';
import { startupOf } from '../../guests/startup.ts';
import type { Context } from '../../kernel/types.ts';
import { allocatePid } from '../../os/units.ts';
import { endTask } from '../../tasks/tasks.ts';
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
    .filter(({ vmid }) => runningGuest(ctx.world, host, vmid) !== undefined)
    .map((guest) => ({ ...guest, ...startupOf(guest.config) }))
    .reverse();
  return running
    .filter(({ order }) => order === running[0]?.order)
    .map(({ vmid, kind, downS = TIMEOUT_S }) => {
      logBulkTask(ctx, host, state, `Stopping ${kind.noun} ${vmid} (timeout = ${downS} seconds)`);
      const upid = beginTask(ctx, host, state.pid, { type: `${kind.task}shutdown`, id: vmid });
      shutDownGuest(ctx, host, vmid);
      return { vmid, upid, untilAtMs: ctx.nowMs + downS * 1000 };
    });
}

/** Force-stops guests whose timeout has expired, and continues with the next group once all have stopped. */
export function stepStopAll<W extends HaWorld>(ctx: Context<W>, { host }: { host: string }): void {
  const own = ctx.world.ha.hosts[host];
  const state = own?.stopAll;
  const unit = ctx.world.os[host]?.units[GUESTS_UNIT];
  if (!own || !state || !unit) return;
  const left = state.ending.filter(({ vmid }) => runningGuest(ctx.world, host, vmid) !== undefined);
  for (const guest of state.ending) {
    if (!left.includes(guest)) endTask(ctx, host, guest.upid, 'OK');
    else if (ctx.nowMs >= guest.untilAtMs) stopGuest(ctx, host, guest.vmid);
  }
  state.ending = left.length > 0 ? left : endNextGroup(ctx, host, state);
  if (state.ending.length > 0) {
    ctx.schedule(POLL_MS, 'ha.end-guests', { host });
    return;
  }
  delete own.stopAll;
  endTask(ctx, host, state.upid, 'OK');
  unit.isEndingWork = false;
}
