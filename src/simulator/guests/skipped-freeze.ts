import { isPveAtLeast } from '../os/version-order.ts';
import { guestConfig } from './config.ts';
import { hasAgent } from './config-text.ts';
import { runningGuest } from './lifecycle.ts';
import type { GuestsWorld } from './types.ts';

/** The line that a snapshot, replication or backup prints for a running VM without a guest agent, if any. */
export function skippedFreezeLines(world: GuestsWorld, host: string, vmid: string): readonly string[] {
  const isSkipped =
    isPveAtLeast(world.os[host], '9.2') &&
    runningGuest(world, host, vmid)?.type === 'qemu' &&
    !hasAgent(guestConfig(world, host, 'qemu', vmid) ?? {});
  return isSkipped ? ['skipping guest filesystem freeze - disabled in VM options'] : [];
}
