/**
 * Freezes and unfreezes guests. A guest hangs while it is paused or its disk is stalled: booting stops and clients
 * get no response. It continues where it left off once it is resumed or the disk responds again.
 */
import type { Context } from '../kernel/types.ts';
import { isVolumeStalled } from '../storage/guest-writes.ts';
import { leaveSpan, openSpan } from './heartbeat.ts';
import type { GuestsWorld, RunningGuest } from './types.ts';
import { beginWriting, diskOf, endWriting } from './written-data.ts';

function isBlocked(world: GuestsWorld, host: string, guest: RunningGuest): boolean {
  if (guest.isPaused) return true;
  const disk = diskOf(world, host, guest);
  return disk !== undefined && isVolumeStalled(world, host, disk);
}

/** Stops the guest's writes and its responses to clients. */
export function endAnswering<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  guest: RunningGuest,
): void {
  endWriting(ctx, host, guest);
  leaveSpan(ctx.world.guests, guest.vmid, host, ctx.nowMs);
}

function hang<W extends GuestsWorld>(ctx: Context<W>, host: string, guest: RunningGuest): void {
  const timer = ctx.world.kernel.timers.find(({ id }) => id === guest.phaseTimer);
  if (timer) guest.leftMs = timer.atMs - ctx.nowMs;
  ctx.cancel(guest.phaseTimer);
  if (guest.phase === 'up') endAnswering(ctx, host, guest);
  guest.isHanging = true;
  ctx.emit('guests.hanging', { vmid: guest.vmid }, host);
}

/** Starts the writes of a booted guest and its responses to clients, unless it has to hang. */
export function beginAnswering<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  guest: RunningGuest,
  isResuming = false,
): void {
  if (isBlocked(ctx.world, host, guest)) {
    hang(ctx, host, guest);
    return;
  }
  beginWriting(ctx, host, guest, isResuming);
  openSpan(ctx.world.guests, guest.vmid, host, ctx.nowMs);
}

function resume<W extends GuestsWorld>(ctx: Context<W>, host: string, guest: RunningGuest): void {
  const { vmid, pid, phase, leftMs = 0 } = guest;
  delete guest.isHanging;
  delete guest.leftMs;
  const seq = ctx.emit('guests.went-on', { vmid }, host);
  if (phase === 'up') beginAnswering(ctx, host, guest, true);
  ctx.because(seq, () => {
    if (phase === 'booting') guest.phaseTimer = ctx.schedule(leftMs, 'guests.booted', { host, vmid, pid });
    if (phase === 'shutting-down') {
      guest.phaseTimer = ctx.schedule(leftMs, 'guests.ended', { host, vmid, pid, reason: 'shutdown' });
    }
  });
}

/** Hangs or resumes each guest of a host, according to whether it is paused or its disk is stalled. */
export function updateHangingGuests<W extends GuestsWorld>(ctx: Context<W>, host: string): void {
  for (const guest of Object.values(ctx.world.guests.running[host] ?? {})) {
    // QEMU has not opened the disk yet.
    if (guest.phase === 'starting') continue;
    const mustHang = isBlocked(ctx.world, host, guest);
    if (mustHang && !guest.isHanging) hang(ctx, host, guest);
    if (!mustHang && guest.isHanging) resume(ctx, host, guest);
  }
}
