/**
 * Computes when each step of an HA failover happens in a two-node cluster with a QDevice. Unlike the simulator, this
 * model accepts timeouts other than the real ones. A test compares the two.
 */

/**
 * The HA timeouts in seconds. The page passes them in, because importing the simulator's constants would load the
 * whole HA stack.
 */
export interface HaTimeouts {
  readonly roundS: number;
  readonly watchdogS: number;
  readonly lockS: number;
  /** How long the CRM waits before it tries to fence a node. */
  readonly fenceDelayS: number;
}

export interface Outage {
  /** How long before the outage the node's LRM last renewed its lock and watchdog. */
  readonly lockAgeS: number;
  /** How long before the outage the node last renewed the manager lock, if it was the master. */
  readonly masterLockAgeS?: number | undefined;
}

/** The time of each step of the failover, in seconds after the outage. */
export interface FailoverTimes {
  /** The watchdog resets the node, if it is still running. */
  readonly resetS: number;
  /** The first CRM round after Corosync has formed the new membership. */
  readonly noticedS: number;
  /** From here on the surviving node is the master and counts the fence delay. */
  readonly masterS: number;
  readonly fenceS: number;
  /** The CRM holds the lock of the failed node. */
  readonly recoveryS: number;
  readonly startedS: number;
}

/** pmxcfs counts whole seconds, and a lock must be older than its lifetime. */
const LOCK_GRACE_S = 1;

const roundUp = (seconds: number, step: number) => Math.ceil(seconds / step) * step;

export function failoverTimes(timeouts: HaTimeouts, { lockAgeS, masterLockAgeS }: Outage): FailoverTimes {
  const { roundS, watchdogS, lockS, fenceDelayS } = timeouts;
  /** A CRM that is not the master and an idle LRM run twice as often. */
  const idleRoundS = roundS / 2;
  const expiryS = (ageS: number) => lockS + LOCK_GRACE_S - ageS;
  // The first attempt only removes an expired lock. The next one gets it.
  const acquiredS = (ageS: number, everyS: number) => roundUp(expiryS(ageS), everyS) + everyS;
  const masterS = masterLockAgeS === undefined ? 0 : acquiredS(masterLockAgeS, idleRoundS);
  const fenceS = masterS + roundUp(fenceDelayS, roundS);
  // The round that starts fencing makes two attempts.
  const recoveryS = expiryS(lockAgeS) <= fenceS ? fenceS : acquiredS(lockAgeS, roundS);
  return {
    resetS: watchdogS - lockAgeS,
    noticedS: roundS,
    masterS,
    fenceS,
    recoveryS,
    startedS: recoveryS + idleRoundS,
  };
}
