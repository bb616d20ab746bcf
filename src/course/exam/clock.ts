/** The exam's timer. It counts only while the exam is open in some tab, and two tabs do not count twice. */
export interface Clock {
  readonly limitMs: number;
  readonly usedMs: number;
  /** When `usedMs` was last brought up to date. */
  readonly tickAt: number;
}

const MINUTE_MS = 60_000;
export const EXTENSION_MINUTES = 15;

/**
 * The longest gap between ticks that counts as exam time. A background tab ticks once a minute, so a longer gap means
 * that the device was asleep.
 */
const GAP_MAX_MS = 90_000;

export function startClock(minutes: number, nowMs: number): Clock {
  return { limitMs: minutes * MINUTE_MS, usedMs: 0, tickAt: nowMs };
}

export function tickClock(clock: Clock, nowMs: number): Clock {
  const gapMs = nowMs - clock.tickAt;
  const passedMs = gapMs < 0 || gapMs > GAP_MAX_MS ? 0 : gapMs;
  return { ...clock, usedMs: Math.min(clock.limitMs, clock.usedMs + passedMs), tickAt: nowMs };
}

/** Resumes the timer without counting the time since the page was closed. */
export const resumeClock = (clock: Clock, nowMs: number): Clock => ({ ...clock, tickAt: nowMs });

export const extendClock = (clock: Clock): Clock => ({
  ...clock,
  limitMs: clock.limitMs + EXTENSION_MINUTES * MINUTE_MS,
});

export const remainingMs = ({ limitMs, usedMs }: Clock) => Math.max(0, limitMs - usedMs);
