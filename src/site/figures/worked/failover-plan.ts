/** The HA manager's timeouts in seconds, taken from the simulator, and the boot time of the course's guests. */
import { ACTIVE_ROUND_MS } from '#simulator/ha/live/rounds.ts';
import { CLIENT_TIMEOUT_MS, DEVICE_TIMEOUT_MS } from '#simulator/ha/live/watchdog.ts';
import { LOCK_LIFETIME_S, OFFLINE_DELAY_S } from '#simulator/ha/types.ts';

export { BOOT_SECONDS } from '#course/models/cluster/failover-seconds.ts';

/** Seconds from the last watchdog update to the reset: the timeout of watchdog-mux plus that of the device. */
const WATCHDOG_SECONDS = (CLIENT_TIMEOUT_MS + DEVICE_TIMEOUT_MS) / 1000;
export const LOCK_SECONDS = LOCK_LIFETIME_S;
const ROUND_SECONDS = ACTIVE_ROUND_MS / 1000;

export const HA_TIMEOUTS = {
  roundS: ROUND_SECONDS,
  watchdogS: WATCHDOG_SECONDS,
  lockS: LOCK_SECONDS,
  fenceDelayS: OFFLINE_DELAY_S,
};

/**
 * The range of seconds from a failure until HA acts on the expired lock. The lock was renewed up to a round before
 * the failure, and the CRM and the LRM each act up to a round late.
 */
const afterExpiry = { earliest: LOCK_SECONDS - ROUND_SECONDS, latest: LOCK_SECONDS + 2 * ROUND_SECONDS };

/**
 * The range of seconds from the power cut until the guest starts, by whether the failed node was the HA master.
 * Acquiring an expired lock takes two attempts, which costs a master one more round.
 */
export const startSeconds = {
  other: { earliest: afterExpiry.earliest + ROUND_SECONDS, latest: afterExpiry.latest + ROUND_SECONDS },
  master: {
    earliest: afterExpiry.earliest + OFFLINE_DELAY_S,
    latest: afterExpiry.latest + OFFLINE_DELAY_S + ROUND_SECONDS / 2,
  },
} as const;
