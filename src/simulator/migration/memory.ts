/**
 * Models QEMU's pre-copy migration of memory: each round sends the pages dirtied during the previous one, and the
 * rest is sent in a short pause.
 */

/** The throughput of one connection over 10 Gbit/s, in bytes per second. */
const BANDWIDTH = 1_100_000_000;
/** How fast an idle server writes to its memory, in bytes per second. */
const DIRTY_RATE = 40_000_000;
/**
 * The default downtime limit: the VM is paused once its remaining memory can be sent within this time
 * (`migrate_downtime`, qm.conf(5)).
 */
export const PAUSE_LIMIT_MS = 100;
/** QEMU throttles a VM that dirties more than this share of the bytes sent (`throttle-trigger-threshold`). */
const THROTTLE_TRIGGER = 0.5;
/** The share of CPU time withheld at first, and its increase per round (`cpu-throttle-initial`, `-increment`). */
const THROTTLE = { initial: 0.2, increment: 0.1, max: 0.99 } as const;
const MIB = 2 ** 20;

/** One pass over the memory that is not on the target yet. */
export interface PrecopyRound {
  readonly bytes: number;
  readonly ms: number;
  /** The share of CPU time withheld from the VM during this round, from 0 to 0.99. */
  readonly throttle: number;
}

export interface Precopy {
  readonly rounds: readonly PrecopyRound[];
  readonly copyMs: number;
  readonly pauseMs: number;
  /** The total sent, including the remainder sent during the pause. */
  readonly sentBytes: number;
}

/** The memory that an idle guest uses, in bytes. Pages that were never written cost no transfer time. */
export function usedMemoryBytes(memoryBytes: number): number {
  return Math.min(memoryBytes, 256 * MIB + Math.floor(memoryBytes / 8));
}

function throttleAfter({ bytes, throttle }: PrecopyRound, dirtiedBytes: number): number {
  if (dirtiedBytes <= bytes * THROTTLE_TRIGGER) return throttle;
  return throttle === 0 ? THROTTLE.initial : Math.min(THROTTLE.max, throttle + THROTTLE.increment);
}

/**
 * Calculates the rounds and the pause for copying `usedBytes` of memory. A VM that dirties memory too fast is
 * throttled until the copy converges.
 */
export function precopy(
  usedBytes: number,
  dirtyBytesPerSecond = DIRTY_RATE,
  bytesPerSecondMax = BANDWIDTH,
  pauseLimitMs = PAUSE_LIMIT_MS,
): Precopy {
  const bytesPerSecond = Math.min(BANDWIDTH, bytesPerSecondMax);
  const rounds: PrecopyRound[] = [];
  let restBytes = usedBytes;
  let throttle = 0;
  const msFor = (bytes: number) => Math.ceil((bytes / bytesPerSecond) * 1000);
  while (msFor(restBytes) > pauseLimitMs) {
    const round = { bytes: restBytes, ms: msFor(restBytes), throttle };
    rounds.push(round);
    const dirtied = (round.ms / 1000) * dirtyBytesPerSecond * (1 - throttle);
    restBytes = Math.min(usedBytes, Math.floor(dirtied));
    throttle = throttleAfter(round, dirtied);
    // The copy does not converge even at maximum throttle. QEMU would continue forever.
    if (round.throttle === THROTTLE.max && restBytes >= round.bytes) break;
  }
  const copyMs = rounds.reduce((sum, { ms }) => sum + ms, 0);
  const sentBytes = rounds.reduce((sum, { bytes }) => sum + bytes, restBytes);
  return { rounds, copyMs, pauseMs: msFor(restBytes), sentBytes };
}
