/**
 * Module 3: the availability of a dual node behind one switch, maintenance, downtime and data loss per fault, and the
 * usable share of each cluster size.
 */
import { redundantUnavailability, seriesUnavailability } from '../../../availability/combine.ts';
import { downtimeIn, yearHours } from '../../../availability/downtime.ts';
import { FAILOVER_SECONDS } from '../../../course/models/cluster/failover-seconds.ts';
import { chain } from './chain-values.ts';
import { BOOT_SECONDS } from './failover-plan.ts';
import { hours, minutes, percent, seconds } from './worked-value.ts';

const MAINTENANCE_HOURS = 4;
const SECONDS = 1 / 3600;
const MINUTES = 1 / 60;

/** Shares of failures that hit both servers at once: an assumption of the course. */
const BETA = 0.05;
const servers = redundantUnavailability([chain.server, chain.server], 1, BETA);
const behindOneSwitch = seriesUnavailability([servers, chain.switch]);
const yearly = (unavailability: number): number => downtimeIn('year', unavailability).downtimeHours;

/** Largest loss in hours when every run succeeds: the state is as old as one interval and one transfer. */
function worstLoss(intervalMinutes: number, transferSeconds: number): number {
  return intervalMinutes * MINUTES + transferSeconds * SECONDS;
}

/** Mean loss in hours over all moments of failure. */
function meanLoss(intervalMinutes: number, transferSeconds: number): number {
  return (intervalMinutes / 2) * MINUTES + transferSeconds * SECONDS;
}

/** Hours until a guest that HA restarts has booted. */
function failoverHours(victim: keyof typeof FAILOVER_SECONDS): number {
  return (FAILOVER_SECONDS[victim] + BOOT_SECONDS) * SECONDS;
}

export const stagesValues = {
  'maintenance.a': percent(1 - MAINTENANCE_HOURS / yearHours.common, 3),
  'single.year': hours(yearly(chain.server), 2),
  'pair.a': percent(1 - servers, 4),
  'pair.year': minutes(yearly(servers), 1),
  'pair-switch.a': percent(1 - behindOneSwitch, 4),
  'pair-switch.year': hours(yearly(behindOneSwitch), 2),
  'switch-share': percent(chain.switch / behindOneSwitch, 0),
  'failover.other.seconds': seconds(failoverHours('other'), 0),
  'failover.master.seconds': seconds(failoverHours('master'), 0),
  'failover.master.minutes': minutes(failoverHours('master'), 1),
  'loss.five.worst': minutes(worstLoss(5, 20), 1),
  'loss.five.mean': minutes(meanLoss(5, 20), 1),
  'loss.ten.worst': minutes(worstLoss(10, 30), 1),
  'loss.fifteen.worst': minutes(worstLoss(15, 30), 1),
  'share.two-nodes': percent(1 / 2, 0),
  'share.three-nodes': percent(2 / 3, 0),
};
