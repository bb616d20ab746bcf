/** The shop's mean times, which all availability figures share. */
import { hoursOf } from '#availability/notation/time-unit.ts';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';

export const MTBF_YEARS = 3;
export const REPAIR_HOURS = 8;
export const FAILOVER_HOURS = hoursOf({ value: PLANNED_FAILOVER_MINUTES, unit: 'min' });
