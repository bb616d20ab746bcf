/**
 * Writes the timing reports in `build/test-times/`. Each line has the duration in seconds and the name of a test file
 * or step, slowest first.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export type Timing = readonly [name: string, ms: number];

const PRINTED_ROWS = 5;

export const reportPath = (name: string) => `build/test-times/${name.replace(/\W+/g, '-')}.tsv`;

/** Adds up the timings of each name, writes all of them and prints the slowest. */
export function reportTimes(
  timings: readonly Timing[],
  path = process.env.TIMES_REPORT ?? reportPath('tests'),
): void {
  const totals = new Map<string, number>();
  for (const [name, ms] of timings) totals.set(name, (totals.get(name) ?? 0) + ms);
  const lines = [...totals]
    .sort(([, a], [, b]) => b - a)
    .map(([name, ms]) => `${(ms / 1000).toFixed(1)}\t${name}\n`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, lines.join(''));
  console.log(
    `\nSlowest, in seconds (all ${lines.length} in ${path}):\n${lines.slice(0, PRINTED_ROWS).join('')}`,
  );
}
