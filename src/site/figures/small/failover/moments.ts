/** The times of the failover that the course plans with, in which the failed node was also the HA master. */
import { BOOT_SECONDS } from '../../../../course/models/cluster/failover-seconds.ts';
import { failoverTimes } from '../../../../course/models/cluster/failover-timeline.ts';
import { HA_TIMEOUTS } from '../../worked/failover-plan.ts';

/** On average, a node fails half a round after it has renewed its locks. */
const LOCK_AGE_S = HA_TIMEOUTS.roundS / 2;
const times = failoverTimes(HA_TIMEOUTS, { lockAgeS: LOCK_AGE_S, masterLockAgeS: LOCK_AGE_S });

/** The moment that each state of the figure shows, in seconds since the failure. */
export const MOMENTS = {
  failure: 0,
  detection: times.noticedS,
  fencing: times.recoveryS,
  restart: times.startedS,
  online: times.startedS + BOOT_SECONDS,
} as const;

export const PHASES = [
  { name: 'detection', tone: 'unknown', fromS: MOMENTS.failure, untilS: MOMENTS.detection },
  { name: 'fencing', tone: 'fenced', fromS: MOMENTS.detection, untilS: MOMENTS.fencing },
  { name: 'restart', tone: 'degraded', fromS: MOMENTS.fencing, untilS: MOMENTS.online },
] as const;
