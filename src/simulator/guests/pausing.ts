/** `qm suspend` and `qm resume`: QEMU stops a VM's CPUs. The VM keeps its memory, and its clients wait. */
import type { Context } from '../kernel/types.ts';
import { updateHangingGuests } from './hanging.ts';
import { type GuestResult, runningGuest } from './lifecycle.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** Pauses or resumes a guest. Does nothing if it is already in that state. */
export function setPaused<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  vmid: Vmid,
  isPaused: boolean,
): GuestResult {
  const guest = runningGuest(ctx.world, host, vmid);
  if (guest === undefined) return { ok: false, reason: 'not-running' };
  if ((guest.isPaused ?? false) === isPaused) return { ok: true };
  if (isPaused) guest.isPaused = true;
  else delete guest.isPaused;
  const seq = ctx.emit(isPaused ? 'guests.paused' : 'guests.resumed', { vmid }, host);
  ctx.because(seq, () => updateHangingGuests(ctx, host));
  return { ok: true };
}
