/** `qm suspend` and `qm resume`: QEMU stops a VM's CPUs. The VM keeps its memory, and its clients wait. */
import type { Context } from '../kernel/types.ts';
import { updateHangingGuests } from './hanging.ts';
import { type GuestResult, runningGuest } from './lifecycle.ts';
import type { GuestsWorld, RunningGuest, Vmid } from './types.ts';

export type RunState = 'running' | 'stopped' | 'paused' | 'io-error';

/** The state that QEMU reports (`qmpstatus`). A container is either running or stopped. */
export function runStateOf(guest: RunningGuest | undefined): RunState {
  if (guest === undefined) return 'stopped';
  if (guest.outOfSpace === 'io-error') return 'io-error';
  return guest.isPaused ? 'paused' : 'running';
}

/** Pauses or resumes a guest. Does nothing if it is already in that state. Resuming repeats a refused write. */
export function setPaused<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  vmid: Vmid,
  isPaused: boolean,
): GuestResult {
  const guest = runningGuest(ctx.world, host, vmid);
  if (guest === undefined) return { ok: false, reason: 'not-running' };
  if ((runStateOf(guest) !== 'running') === isPaused) return { ok: true };
  if (guest.outOfSpace === 'io-error') delete guest.outOfSpace;
  if (isPaused) guest.isPaused = true;
  else delete guest.isPaused;
  const seq = ctx.emit(isPaused ? 'guests.paused' : 'guests.resumed', { vmid }, host);
  ctx.because(seq, () => updateHangingGuests(ctx, host));
  return { ok: true };
}
