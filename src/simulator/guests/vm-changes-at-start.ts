/** Applies a VM's pending configuration changes when it starts. */
import type { Context } from '../kernel/types.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { freeVolume } from '../storage/allocate.ts';
import { guestConfigFile, guestPath } from './config.ts';
import { formatGuestConfigFile } from './config-text.ts';
import type { GuestsWorld, Vmid } from './types.ts';
import { applyPending } from './vm-changes.ts';

/** Applies all pending changes, writes the configuration and frees the volumes of deleted disks. */
export function commitPendingChanges<W extends GuestsWorld>(ctx: Context<W>, host: string, vmid: Vmid): void {
  const before = guestConfigFile(ctx.world, host, 'qemu', vmid);
  if (Object.keys(before?.pending ?? {}).length === 0 || !before) return;
  const { text, freed } = applyPending(before, vmid, false);
  const written = formatGuestConfigFile('qemu', text);
  commitFile(ctx, host, guestPath(host, 'qemu', vmid), written, written);
  for (const volume of freed) freeVolume(ctx, host, volume);
}
