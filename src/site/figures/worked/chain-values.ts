/** Lesson 2.3: the availability of components in series, and the effect of redundancy and common-cause failures. */
import {
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from '#availability/combine.ts';
import { downtimeIn, yearHours } from '#availability/downtime.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import { hours, minutes, percent, seconds } from './worked-value.ts';

const MTTF_HOURS = 3 * yearHours.common;
const MTTR_HOURS = 8;

/** The unavailabilities of the components in the example chain. They are assumptions of the course. */
export const chain = {
  ups: 0.0001,
  switch: 0.0005,
  server: availabilityFromRepair({ convention: 'uptime', mtbfHours: MTTF_HOURS, mttrHours: MTTR_HOURS })
    .unavailability,
  hypervisor: 0.0002,
  application: 0.001,
} as const;

const switches = parallelUnavailability([chain.switch, chain.switch]);

const yearly = (unavailability: number): number => downtimeIn('year', unavailability).downtimeHours;

/** The unavailability of a server pair. `beta` is the share of failures that hit both. */
function serverPair(beta: number): number {
  return redundantUnavailability([chain.server, chain.server], 1, beta);
}

const whole = seriesUnavailability(Object.values(chain));
const twoSwitches = seriesUnavailability([
  chain.ups,
  switches,
  chain.server,
  chain.hypervisor,
  chain.application,
]);

export const chainValues = {
  'application.year': hours(yearly(chain.application), 2),
  'chain.a': percent(1 - whole, 3),
  'chain.year': hours(yearly(whole), 1),
  'chain-two-switches.a': percent(1 - twoSwitches, 3),
  'switches.gain': hours(yearly(whole) - yearly(twoSwitches), 1),
  'two-in-series.a': percent(1 - seriesUnavailability([0.001, 0.001]), 4),
  'pair-0.year': seconds(yearly(serverPair(0)), 1),
  'pair-5.year': minutes(yearly(serverPair(0.05)), 1),
};
