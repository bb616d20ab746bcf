/**
 * Documented reasons why the simulator's output differs from recordings of real programs. A reason covers only the
 * steps that it lists.
 */
import { readFileSync } from 'node:fs';
import * as z from 'zod/mini';
import { DIFFERENCE_KINDS } from '#site/conformance/schema.ts';
import type { ScenarioResult } from './result.ts';

const FILE = 'tests/conformance/known-differences.json';
const entry = z.object({
  /** Names the text `difference.<id>` in `content/i18n/conformance.*.json`. */
  id: z.string(),
  kind: z.enum(DIFFERENCE_KINDS),
  reason: z.string(),
  steps: z.record(z.string(), z.array(z.int())),
});
const entries = z.record(z.string(), z.array(entry));

/** The reasons for each family of recordings, such as `zfs`. Each reason lists its step numbers by scenario. */
export type KnownDifferences = z.infer<typeof entries>;

/**
 * Reads the known differences from their JSON file.
 * @throws when the file is malformed
 */
export function knownDifferences(): KnownDifferences {
  return z.parse(entries, JSON.parse(readFileSync(FILE, 'utf8')));
}

function reasonsFor(known: KnownDifferences[string], { scenario, steps }: ScenarioResult): Set<string> {
  const reasons = steps
    .filter(({ isEqual }) => !isEqual)
    .flatMap(({ step }) => {
      const listed = known.filter((one) => one.steps[scenario]?.includes(step));
      return listed.length > 0 ? listed.map(({ reason }) => reason) : ['No reason is named.'];
    });
  return new Set(reasons);
}

/** Formats the names of the differing scenarios, grouped by reason. */
export function renderReasons(
  known: KnownDifferences,
  families: Readonly<Record<string, readonly ScenarioResult[]>>,
): string {
  const byReason = new Map<string, string[]>();
  for (const [family, scenarios] of Object.entries(families)) {
    for (const result of scenarios) {
      for (const reason of reasonsFor(known[family] ?? [], result)) {
        byReason.set(reason, [...(byReason.get(reason) ?? []), result.scenario]);
      }
    }
  }
  return [...byReason].map(([reason, names]) => `  ${reason}\n    ${names.join(', ')}\n`).join('');
}
