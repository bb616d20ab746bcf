/** The one failover that all figures show: the shop's node fails, and it was not the HA master. */
import { BOOT_SECONDS } from '#course/models/cluster/failover-seconds.ts';
import {
  type FailoverTimes,
  failoverTimes,
  type HaTimeouts,
} from '#course/models/cluster/failover-timeline.ts';

export interface FailoverCase extends FailoverTimes {
  /** How long before the failure the node last renewed its lock and its watchdog. */
  readonly lockAgeS: number;
  /** The shop has booted and serves customers again. */
  readonly openS: number;
}

/** All times are seconds after the failure. */
export function failoverCase(timeouts: HaTimeouts): FailoverCase {
  // The node fails a second after a renewal, so that the countdowns and the stopwatch all but agree.
  const lockAgeS = 1;
  const times = failoverTimes(timeouts, { lockAgeS });
  return { ...times, lockAgeS, openS: times.startedS + BOOT_SECONDS };
}
