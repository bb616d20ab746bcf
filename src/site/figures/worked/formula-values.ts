/** Lesson 2.1: one server, its MTTF and MTTR. */
import { downtimeIn, yearHours } from '#availability/downtime.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import { hours, percent } from './worked-value.ts';

const MTTF_HOURS = 3 * yearHours.common;
const MTTR_HOURS = 8;

const server = availabilityFromRepair({ convention: 'uptime', mtbfHours: MTTF_HOURS, mttrHours: MTTR_HOURS });

export const formulaValues = {
  'year.hours': hours(yearHours.common, 0),
  'server.mttf': hours(MTTF_HOURS, 0),
  'server.cycle': hours(MTTF_HOURS + MTTR_HOURS, 0),
  'server.a': percent(server.availability, 4),
  'server.year': hours(downtimeIn('year', server.unavailability).downtimeHours, 2),
};
