/**
 * The ratchet guards the conformance tests against regressions. It stores how many steps of each recorded scenario
 * the simulator reproduces, and these counts may only grow.
 */
import * as z from 'zod/mini';
import type { ScenarioResult } from './result.ts';

const families = z.record(z.string(), z.record(z.string(), z.int()));

/** The number of passing steps, by family of recordings (such as `zfs`) and scenario. */
export type Ratchet = z.infer<typeof families>;

/**
 * Parses the ratchet file, which only `npm run conformance -- --accept` writes.
 * @throws when the file is malformed
 */
export function parseRatchet(text: string): Ratchet {
  return z.parse(families, JSON.parse(text));
}

function passedSteps(result: ScenarioResult): number {
  return result.steps.filter((step) => step.isEqual).length;
}

export interface Regression {
  readonly family: string;
  readonly scenario: string;
  readonly passedBefore: number;
  readonly passedNow: number;
}

type Results = Readonly<Record<string, readonly ScenarioResult[]>>;

/** Returns the scenarios that pass fewer steps than the ratchet requires. Families without results are skipped. */
export function findRegressions(ratchet: Ratchet, results: Results): Regression[] {
  return Object.entries(ratchet).flatMap(([family, scenarios]) => {
    const familyEntries = results[family];
    if (familyEntries === undefined) return [];
    const now = new Map(familyEntries.map((result) => [result.scenario, passedSteps(result)]));
    return Object.entries(scenarios)
      .map(([scenario, passedBefore]) => ({
        family,
        scenario,
        passedBefore,
        passedNow: now.get(scenario) ?? 0,
      }))
      .filter(({ passedBefore, passedNow }) => passedNow < passedBefore);
  });
}

/** Returns the ratchet raised to the current results. No count decreases and no entry is dropped. */
export function raiseRatchet(ratchet: Ratchet, results: Results): Ratchet {
  const grown: Ratchet = structuredClone(ratchet);
  for (const [family, scenarios] of Object.entries(results)) {
    const familyEntries = grown[family] ?? {};
    for (const result of scenarios) {
      const passed = passedSteps(result);
      if (passed > (familyEntries[result.scenario] ?? 0)) familyEntries[result.scenario] = passed;
    }
    if (Object.keys(familyEntries).length > 0) grown[family] = familyEntries;
  }
  return grown;
}

/** Formats the ratchet as JSON with sorted keys, so that diffs are easy to read. */
export function formatRatchet(ratchet: Ratchet): string {
  const sorted = (record: Record<string, unknown>) =>
    Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
  const text = Object.entries(sorted(ratchet)).map(([family, scenarios]) => [
    family,
    sorted(Object(scenarios)),
  ]);
  return `${JSON.stringify(Object.fromEntries(text), null, 2)}\n`;
}
