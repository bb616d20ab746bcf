/** The values of the placeholders in `content/cards.yaml`. */
import { downtimeIn } from '#availability/downtime.ts';
import { CLIENT_TIMEOUT_MS, DEVICE_TIMEOUT_MS } from '#simulator/ha/live/watchdog.ts';
import { LOCK_LIFETIME_S } from '#simulator/ha/types.ts';
import { majorityOf } from '#simulator/quorum/votequorum.ts';
import { PLANNED_FAILOVER_MINUTES } from '../models/cluster/failover-seconds.ts';

const yearly = (unavailability: number, perHour: number) =>
  Number((downtimeIn('year', unavailability).downtimeHours * perHour).toPrecision(3));

export const KEY_FIGURES = {
  ofFour: majorityOf(4),
  ofFive: majorityOf(5),
  threeNinesHours: yearly(1e-3, 1),
  fourNinesMinutes: yearly(1e-4, 60),
  fiveNinesMinutes: yearly(1e-5, 60),
  failoverMinutes: PLANNED_FAILOVER_MINUTES,
  watchdog: (CLIENT_TIMEOUT_MS + DEVICE_TIMEOUT_MS) / 1000,
  lock: LOCK_LIFETIME_S,
};
