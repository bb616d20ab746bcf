/** The HA manager's timeouts in seconds, taken from the simulator, and the boot time of the course's guests. */
import { ACTIVE_ROUND_MS } from '../../../simulator/ha/live/rounds.ts';
import { CLIENT_TIMEOUT_MS, DEVICE_TIMEOUT_MS } from '../../../simulator/ha/live/watchdog.ts';
import { LOCK_LIFETIME_S, OFFLINE_DELAY_S } from '../../../simulator/ha/types.ts';

export { BOOT_SECONDS } from '../../../course/models/cluster/failover-seconds.ts';

/** From the last watchdog update to the reset: the timeout of watchdog-mux, then that of the device. */
export const WATCHDOG_SECONDS = (CLIENT_TIMEOUT_MS + DEVICE_TIMEOUT_MS) / 1000;
export const LOCK_SECONDS = LOCK_LIFETIME_S;
export const ROUND_SECONDS = ACTIVE_ROUND_MS / 1000;

export const HA_TIMEOUTS = {
  roundS: ROUND_SECONDS,
  watchdogS: WATCHDOG_SECONDS,
  lockS: LOCK_SECONDS,
  fenceDelayS: OFFLINE_DELAY_S,
};

/** The lock was renewed up to a round before the failure; the CRM and the LRM each act up to a round late. */
const afterExpiry = { earliest: LOCK_SECONDS - ROUND_SECONDS, latest: LOCK_SECONDS + 2 * ROUND_SECONDS };

/** When the guest starts after the power cut. An expired lock takes two attempts, which costs a master one more round. */
export const startSeconds = {
  other: { earliest: afterExpiry.earliest + ROUND_SECONDS, latest: afterExpiry.latest + ROUND_SECONDS },
  master: {
    earliest: afterExpiry.earliest + OFFLINE_DELAY_S,
    latest: afterExpiry.latest + OFFLINE_DELAY_S + ROUND_SECONDS / 2,
  },
} as const;
