/**
 * `npm run storm -- [--seeds N] [--from SEED] [--workers N]`
 * Runs storms (randomised fault tests) on all cores and checks the invariants after every event. Prints a histogram
 * of faults and commands, and each violation's seed and shortest reproduction.
 * Exit status: 0 without violations, 1 with at least one, 2 for a usage error.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { playStorms } from './play.ts';
import type { StormReport } from './report.ts';

/** The minimum number of faults and commands that must take effect in each storm. */
const FAULTS_MIN = 15;

interface Totals {
  readonly kinds: Record<string, number>;
  /** The number of storms that needed each excuse (an exemption for a violation that a real cluster would show too). */
  readonly excuses: Record<string, number>;
  violations: number;
  withCeph: number;
  /** The lowest fault count of any storm without a violation. */
  fewest: number;
}

function count(counts: Record<string, number>, name: string, by = 1): void {
  counts[name] = (counts[name] ?? 0) + by;
}

function addReport(totals: Totals, { kinds, excuses, hasCeph, violation }: StormReport): void {
  let faults = 0;
  for (const [kind, times] of Object.entries(kinds)) {
    count(totals.kinds, kind, times);
    faults += times;
  }
  for (const name of excuses) count(totals.excuses, name);
  if (hasCeph) totals.withCeph += 1;
  if (violation === undefined) {
    totals.fewest = Math.min(totals.fewest, faults);
    return;
  }
  totals.violations += 1;
  console.log(violation);
}

function histogram(kinds: Readonly<Record<string, number>>): string {
  const sorted = Object.entries(kinds).sort(([, a], [, b]) => b - a);
  const most = sorted[0]?.[1] ?? 1;
  return sorted
    .map(
      ([kind, count]) => `${kind.padEnd(15)} ${String(count).padStart(7)} ${'█'.repeat((40 * count) / most)}`,
    )
    .join('\n');
}

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '100' },
      from: { type: 'string', default: '1' },
      workers: { type: 'string', default: String(availableParallelism()) },
    },
  });
  const [seeds, from, workers] = [Number(values.seeds), Number(values.from), Number(values.workers)];
  if (![seeds, from, workers].every(Number.isInteger) || seeds < 1 || from < 0 || workers < 1) {
    console.error(
      '--seeds takes the number of storms, --from the first seed (0 or more), --workers how many are played at once.',
    );
    return 2;
  }
  const totals: Totals = {
    kinds: {},
    excuses: {},
    violations: 0,
    withCeph: 0,
    fewest: Number.POSITIVE_INFINITY,
  };
  const seconds = await playStorms({ from, count: seeds, workers }, (report) => addReport(totals, report));
  console.log(histogram(totals.kinds));
  console.log(
    `${seeds} independent histories (${totals.withCeph} with Ceph) of one hour plus repairs, ` +
      `at least ${totals.fewest} faults each: ${totals.violations} violations in ${seconds.toFixed(1)} s.`,
  );
  const excuses = Object.entries(totals.excuses).map(([name, storms]) => `${name} in ${storms}`);
  console.log(`Histories with an excused breach: ${excuses.join(', ') || 'none'}.`);
  if (totals.fewest < FAULTS_MIN) console.log(`A storm must have at least ${FAULTS_MIN} faults.`);
  return totals.violations === 0 ? 0 : 1;
}

process.exitCode = await main();
