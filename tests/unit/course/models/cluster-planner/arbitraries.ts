/** Random workloads, limits and assumptions, over everything that the planner's fields accept. */
import * as fc from 'fast-check';
import { ASSUMPTIONS, LARGEST_WORKLOAD, type Needs } from '#course/models/cluster-planner/needs.ts';
import { ASSUMED, LIMITS } from '#widgets/explorables/availability/cluster-planner/settings.ts';

/** Every order of magnitude is as likely as any other. */
const upTo = (min: number, max: number) =>
  fc.integer({ min: 0, max: 1000 }).map((step) => Math.min(max, min * (max / min) ** (step / 1000)));

export const workloads = fc.record({
  vms: upTo(1, LARGEST_WORKLOAD.vms).map(Math.round),
  memoryGb: upTo(1, LARGEST_WORKLOAD.memoryGb),
  dataTb: upTo(0.01, LARGEST_WORKLOAD.dataTb),
});

export const limits = fc.record({
  rtoMinutes: fc.constantFrom(...LIMITS.rtoMinutes),
  rpoMinutes: fc.constantFrom(...LIMITS.rpoMinutes),
});

const changedAssumptions = fc.record(
  Object.fromEntries(
    Object.entries(ASSUMED).map(([key, field]) => [
      key,
      'values' in field
        ? fc.constantFrom(...field.values)
        : fc.integer({ min: Math.ceil(field.range.minimum ?? 0), max: field.range.maximum ?? 0 }),
    ]),
  ),
  { requiredKeys: [] },
);

export const anyNeeds = fc
  .tuple(workloads, limits, fc.oneof(fc.constant({}), changedAssumptions))
  .map(([workload, limit, changed]): Needs => ({ ...ASSUMPTIONS, ...changed, ...workload, ...limit }));

export const needsOf = (vms: number, memoryGb: number, dataTb: number, more: Partial<Needs> = {}): Needs => ({
  ...ASSUMPTIONS,
  vms,
  memoryGb,
  dataTb,
  rtoMinutes: 60,
  rpoMinutes: 15,
  ...more,
});
