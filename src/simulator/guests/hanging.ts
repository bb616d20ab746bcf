/**
 * Freezes and unfreezes guests. A guest hangs while it is paused or its disk is stalled or full: booting stops and
 * clients get no response. It continues where it left off once it is resumed or the disk responds again.
 */

import type { Context } from '../kernel/types.ts';
import { isVolumeStalled, writeWithoutSpace } from '../storage/guest-writes.ts';
import { guestConfig } from './config.ts';
import { attachedDisks } from './disks.ts';
import { leaveSpan, openSpan } from './heartbeat.ts';
import type { GuestsWorld, RunningGuest } from './types.ts';
import { beginWriting, diskOf, endWriting } from './written-data.ts';

/** How often a guest that keeps running without space tries to write again. */
const RETRY_MS = 10_000;

function isBlocked(world: GuestsWorld, host: string, guest: RunningGuest): boolean {
  if (guest.isPaused || guest.outOfSpace) return true;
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

/** Whether QEMU pauses the VM when its disk is full, as it does unless `werror` says otherwise. */
function pausesOnError(world: GuestsWorld, host: string, { type, vmid, disk }: RunningGuest): boolean {
  if (type !== 'qemu') return false;
  const disks = attachedDisks(guestConfig(world, host, type, vmid) ?? {});
  const action = disks.find(({ volume }) => volume === disk)?.options.werror;
  return action !== 'report' && action !== 'ignore';
}

/** Hangs a booted guest if its next write finds no space. Returns whether it did. */
function hangIfFull<W extends GuestsWorld>(ctx: Context<W>, host: string, guest: RunningGuest): boolean {
  const { vmid, pid, disk } = guest;
  const write = disk === undefined ? undefined : writeWithoutSpace(ctx, host, disk);
  if (write === undefined) return false;
  guest.outOfSpace = write === 'fails' && pausesOnError(ctx.world, host, guest) ? 'io-error' : write;
  ctx.because(ctx.emit('guests.out-of-space', { vmid }, host), () => {
    hang(ctx, host, guest);
    if (guest.outOfSpace !== 'io-error') ctx.schedule(RETRY_MS, 'guests.write-retry', { host, vmid, pid });
  });
  return true;
}

/** Hangs the guests whose disks are full. It checks all hosts, because the storage may be shared. */
export function hangGuestsWithoutSpace<W extends GuestsWorld>(ctx: Context<W>): void {
  for (const [host, guests] of Object.entries(ctx.world.guests.running)) {
    for (const guest of Object.values(guests))
      if (guest.phase === 'up' && !guest.isHanging) hangIfFull(ctx, host, guest);
  }
}

/** Repeats the write of a guest that is running without space. The guest continues if it succeeds. */
export function retryWrite<W extends GuestsWorld>(ctx: Context<W>, host: string, guest: RunningGuest): void {
  const { vmid, pid } = guest;
  const disk = diskOf(ctx.world, host, guest);
  if (disk !== undefined && writeWithoutSpace(ctx, host, disk)) {
    ctx.schedule(RETRY_MS, 'guests.write-retry', { host, vmid, pid });
    return;
  }
  delete guest.outOfSpace;
  if (!guest.isPaused)
    ctx.because(ctx.emit('guests.resumed', { vmid }, host), () => updateHangingGuests(ctx, host));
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
  if (!hangIfFull(ctx, host, guest)) openSpan(ctx.world.guests, guest.vmid, host, ctx.nowMs);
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
