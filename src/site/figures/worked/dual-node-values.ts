/** Module 7: the duration of the first replication, the data at risk and the timing of a recovery. */
import { RETRY_MINUTES } from '../../../course/models/cluster/replication-timeline.ts';
import { LOCK_SECONDS, ROUND_SECONDS, startSeconds, WATCHDOG_SECONDS } from './failover-plan.ts';
import { minutes, seconds, type WorkedValue } from './worked-value.ts';

const SECONDS = 1 / 3600;
const MINUTES = 1 / 60;

/** Minutes from the first failed run to the fourth. */
const threeRetries = RETRY_MINUTES[0] + RETRY_MINUTES[1] + RETRY_MINUTES[2];

const { other, master } = startSeconds;

/** Returns the seconds needed to copy the data over the network, ignoring overhead. */
const copySeconds = (gigabytes: number, gigabitsPerSecond: number): number =>
  (gigabytes * 8) / gigabitsPerSecond;

const s = (value: number, decimals = 0): WorkedValue => seconds(value * SECONDS, decimals);
const min = (value: number, decimals = 1): WorkedValue => minutes(value * MINUTES, decimals);

export const dualNodeValues = {
  'copy.full-1g': min(copySeconds(32, 1) / 60),
  'copy.full-10g': s(copySeconds(32, 10)),
  'copy.delta-1g': s(copySeconds(0.5, 1)),
  'rpo.worst': min(5 + 20 / 60),
  'rpo.mean': min(5 / 2 + 20 / 60),
  'rpo.minutely': min(1 + 5 / 60),
  'rpo.default': min(15 + 20 / 60),
  'retry.three': min(threeRetries, 0),
  'retry.loss': min(threeRetries + 5 + 20 / 60, 0),
  'other.earliest': s(other.earliest),
  'other.latest': s(other.latest),
  'master.earliest': s(master.earliest),
  'master.latest': s(master.latest),
  'reset.earliest': s(WATCHDOG_SECONDS - ROUND_SECONDS),
  'reset.latest': s(WATCHDOG_SECONDS),
  'margin.least': s(other.earliest - WATCHDOG_SECONDS),
  'margin.plain': s(LOCK_SECONDS - WATCHDOG_SECONDS),
  'broken-watchdog.overlap': s(180 - other.latest),
};
