/** CPU and memory usage of a running guest. It is a model of an idle server, not a measurement. */
import { type GuestConfig, guestMemoryBytes } from './config.ts';
import type { GuestsWorld, RunningGuest } from './types.ts';

const MIB = 2 ** 20;
/** The share of its memory that a booted guest uses. Containers need less because they have no kernel. */
const USED_SHARE = { qemu: 0.4, lxc: 0.15, openvz: 0.15 } as const;
/** QEMU's own memory overhead. */
const EMULATOR_BYTES = 110 * MIB;
/** CPU utilisation, from 0 to 1, while booting and when idle. */
const BOOT_CPU = 0.85;
const IDLE_CPU = 0.0103;

export interface GuestUsage {
  /** Utilisation of the guest's CPUs, from 0 to 1. */
  readonly cpu: number;
  /** Memory use as seen inside the guest. */
  readonly memoryBytes: number;
  /** Memory use as seen by the host. */
  readonly hostBytes: number;
  readonly uptimeS: number;
}

/** The current resource usage of a running guest. */
export function guestUsage(world: GuestsWorld, guest: RunningGuest, config: GuestConfig): GuestUsage {
  const isUp = guest.phase === 'up' || guest.phase === 'shutting-down';
  const share = USED_SHARE[guest.type];
  const memoryBytes = Math.floor(guestMemoryBytes(config) * (isUp ? share : share / 2));
  return {
    cpu: isUp ? IDLE_CPU : BOOT_CPU,
    memoryBytes,
    hostBytes: memoryBytes + (guest.type === 'qemu' ? EMULATOR_BYTES : 0),
    uptimeS: Math.floor((world.kernel.nowMs - guest.startedAtMs) / 1000),
  };
}
