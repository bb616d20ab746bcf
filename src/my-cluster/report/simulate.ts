/** Simulates each single failure of a pasted cluster, for the report's failure table. */
import type { Cluster } from '../assumptions.ts';
import { reportContextOf } from './context.ts';
import { failuresOf } from './failures.ts';
import { impactsOf } from './impact.ts';
import { rowOf } from './outcome.ts';
import type { ReportPart } from './types.ts';

/** Yields the number of rows, then each row. Never throws. */
export function* simulateFailures(cluster: Cluster): Generator<ReportPart> {
  try {
    const failures = failuresOf(cluster);
    yield { kind: 'started', rows: failures.length };
    const context = reportContextOf(cluster);
    const impacts = impactsOf(cluster, failures);
    for (const failure of failures) {
      const next = impacts.next();
      if (!next.done) yield { kind: 'row', row: rowOf(context, failure, next.value) };
    }
  } catch (error) {
    yield { kind: 'error', message: error instanceof Error ? error.message : String(error) };
  }
}
