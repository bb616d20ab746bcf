/** The format of `content/conformance.json`, which `npm run conformance -- --accept` writes. */
import * as z from 'zod/mini';

export const FAMILY_NAMES = ['quorum', 'zfs', 'ceph', 'ha', 'ha-upstream', 'pve'] as const;

/** The kinds of difference: a state or result, only an amount, or only timing, order or format. */
export const DIFFERENCE_KINDS = ['result', 'amount', 'timing'] as const;

const family = z.object({
  name: z.enum(FAMILY_NAMES),
  /** The version of the recorded program. */
  version: z.string(),
  scenarios: z.int(),
  scenariosPassed: z.int(),
  steps: z.int(),
  stepsPassed: z.int(),
});

const difference = z.object({
  id: z.string(),
  family: z.enum(FAMILY_NAMES),
  kind: z.enum(DIFFERENCE_KINDS),
  steps: z.int(),
  /** A diff: lines start with `-` (recorded), `+` (simulated) or a space. */
  example: z.optional(z.object({ command: z.string(), lines: z.array(z.string()) })),
});

/** The steps of Proxmox VE's tools without the earlier run, and those of them to which a guide's check applies. */
const pve = z.object({ steps: z.int(), stepsPassed: z.int(), deciding: z.int(), decidingPassed: z.int() });

export const conformanceSchema = z.object({
  families: z.array(family),
  pve,
  tolerances: z.object({
    mib: z.number(),
    percent: z.number(),
    points: z.number(),
    seconds: z.number(),
    objectPoints: z.number(),
    groupPoints: z.number(),
    pveSeconds: z.number(),
  }),
  differences: z.array(difference),
});

export type ConformanceData = z.infer<typeof conformanceSchema>;
export type FamilyFigures = z.infer<typeof family>;
export type Difference = z.infer<typeof difference>;
export type PveFigures = z.infer<typeof pve>;
