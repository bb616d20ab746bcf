/**
 * Quiz question templates that use the availability formulas. Availabilities are in per cent. `slip` is the result of
 * a typical mistake.
 */
import { interruptionsInBudget } from '#availability/budget.ts';
import {
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from '#availability/combine.ts';
import { downtimeIn, unavailabilityFromDowntime, yearHours } from '#availability/downtime.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import { requiredMtbf, requiredMttr } from '#availability/required.ts';
import { FAILOVER_SECONDS } from '../../models/cluster/failover-seconds.ts';
import { template } from '../template.ts';
import { round } from './numbers.ts';

const unavailabilityOf = (percent: number) => 1 - percent / 100;
const percentUp = (unavailability: number) => round(100 * (1 - unavailability), 4);
const yearlyHours = (unavailability: number) => downtimeIn('year', unavailability).downtimeHours;

export const availabilityTemplates = {
  'yearly-minutes': template(6, (pick) => {
    const goal = pick([99.98, 99.97, 99.995, 99.96, 99.992, 99.985]);
    const hours = yearlyHours(unavailabilityOf(goal));
    return {
      goal,
      share: round(unavailabilityOf(goal), 6),
      hours: round(hours, 3),
      answer: round(hours * 60, 1),
    };
  }),
  'yearly-hours': template(6, (pick) => {
    const goal = pick([99.93, 99.85, 99.8, 99.75, 99.7, 99.6]);
    const hours = yearlyHours(unavailabilityOf(goal));
    return {
      goal,
      share: round(unavailabilityOf(goal), 6),
      answer: round(hours, 2),
      slip: round(hours * 100, 0),
    };
  }),
  'monthly-minutes': template(6, (pick) => {
    const goal = pick([99.8, 99.85, 99.7, 99.92, 99.96, 99.98]);
    const answer = round(downtimeIn('month', unavailabilityOf(goal)).downtimeHours * 60, 1);
    return {
      goal,
      share: round(unavailabilityOf(goal), 6),
      answer,
      slip: round(yearlyHours(unavailabilityOf(goal)) * 60, 0),
    };
  }),
  'percent-from-minutes': template(6, (pick) => {
    const minutes = pick([105, 158, 210, 315, 368, 420]);
    return { minutes, answer: percentUp(unavailabilityFromDowntime(minutes / 60, 'year')) };
  }),
  'availability-from-repair': template(6, (pick) => {
    const mttf = pick([9000, 12_000, 15_000, 18_000, 20_000, 30_000]);
    const mttr = pick([6, 12, 18, 24, 36, 48]);
    const { unavailability } = availabilityFromRepair({
      convention: 'uptime',
      mtbfHours: mttf,
      mttrHours: mttr,
    });
    return { mttf, mttr, answer: percentUp(unavailability), slip: round(100 * unavailability, 4) };
  }),
  'required-mttr': template(6, (pick) => {
    const mttf = pick([10_000, 15_000, 20_000, 25_000, 30_000, 40_000]);
    const goal = pick([99.95, 99.98, 99.97]);
    return {
      mttf,
      goal,
      share: round(unavailabilityOf(goal), 6),
      answer: round(requiredMttr('uptime', goal / 100, mttf).hours, 1),
    };
  }),
  'required-mttf': template(6, (pick) => {
    const seconds = FAILOVER_SECONDS.master + pick([20, 35, 50, 80, 110, 170]);
    const goal = pick([99.99, 99.995, 99.998]);
    const { hours } = requiredMtbf('uptime', goal / 100, seconds / 3600);
    const values = { answer: round(hours, 0), slip: round(hours * 60, 0), tolerance: hours / 100 };
    return { seconds, goal, share: round(unavailabilityOf(goal), 6), ...values };
  }),
  'failovers-in-budget': template(6, (pick) => {
    const seconds = FAILOVER_SECONDS.other + pick([30, 60, 90, 100, 130, 160]);
    const goal = pick([99.99, 99.995, 99.998]);
    const { count } = interruptionsInBudget(goal / 100, seconds / 3600);
    return {
      seconds,
      goal,
      budget: round(yearlyHours(unavailabilityOf(goal)) * 3600, 0),
      answer: count,
      slip: count + 1,
    };
  }),
  'fleet-failures': template(6, (pick) => {
    const disks = pick([240, 400, 600, 800, 1500, 2000]);
    const mtbf = pick([800_000, 1_000_000, 1_500_000]);
    return { disks, mtbf, answer: round((disks * yearHours.common) / mtbf, 1) };
  }),
  series: template(6, (pick) => {
    const firewall = pick([99.5, 99.6, 99.7]);
    const server = pick([99.8, 99.85]);
    const database = pick([99.0, 99.1, 99.2, 99.3, 99.4, 98.9]);
    const answer = round(
      percentUp(seriesUnavailability([firewall, server, database].map(unavailabilityOf))),
      2,
    );
    return { firewall, server, database, answer, mean: round((firewall + server + database) / 3, 2) };
  }),
  parallel: template(6, (pick) => {
    const first = pick([99, 98, 97]);
    const second = pick([96, 95, 94, 93, 92, 90]);
    const parts = [first, second].map(unavailabilityOf);
    const both = parallelUnavailability(parts);
    return {
      first,
      second,
      both: round(100 * both, 4),
      answer: percentUp(both),
      slip: percentUp(seriesUnavailability(parts)),
    };
  }),
  'common-cause': template(6, (pick) => {
    const hours = pick([4, 5, 6, 7, 9, 12]);
    const beta = pick([4, 8, 15]);
    const parts = [hours / yearHours.common, hours / yearHours.common];
    return {
      hours,
      beta,
      shared: round((hours * 60 * beta) / 100, 1),
      answer: round(yearlyHours(redundantUnavailability(parts, 1, beta / 100)) * 60, 1),
      slip: round(yearlyHours(parallelUnavailability(parts)) * 60, 2),
    };
  }),
  maintenance: template(6, (pick) => {
    const windows = pick([6, 12]);
    const minutes = pick([25, 30, 45, 50, 75, 90]);
    const after = (count: number) => percentUp(unavailabilityFromDowntime((count * minutes) / 60, 'year'));
    return {
      windows,
      minutes,
      hours: round((windows * minutes) / 60, 2),
      answer: round(after(windows), 3),
      slip: after(1),
    };
  }),
  'rule-of-three': template(6, (pick) => {
    const servers = pick([3, 4, 5, 6, 10, 15]);
    const years = pick([2, 4]);
    const observed = servers * years;
    return { servers, years, observed, answer: round(3 / observed, 3), slip: round(3 / years, 3) };
  }),
};
