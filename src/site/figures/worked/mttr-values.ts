/** The downtime of a failover. */
import { FAILOVER_SECONDS, PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import { BOOT_SECONDS } from './failover-plan.ts';
import { minutes, plain } from './worked-value.ts';

export const mttrValues = {
  'planned.minutes': minutes(PLANNED_FAILOVER_MINUTES / 60, 0),
  /** The lower end of the range whose upper end is `planned.minutes`. */
  'faster.count': plain((FAILOVER_SECONDS.other + BOOT_SECONDS) / 60, 0),
};
