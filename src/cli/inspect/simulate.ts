import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Row } from '#my-cluster/report/types.ts';
import type { ClusterTexts } from '#my-cluster/sentences/texts.ts';

/**
 * Simulates every failure and returns one row for each. The simulator is imported only here, so that the report's
 * first verdict does not wait for it.
 * @throws Error if the cluster cannot be simulated.
 */
export async function simulateRows(text: ClusterTexts, cluster: Cluster): Promise<Row[]> {
  const { simulateFailures } = await import('#my-cluster/report/simulate.ts');
  const rows: Row[] = [];
  for (const part of simulateFailures(cluster)) {
    if (part.kind === 'error') throw new Error(text('report.error', { message: part.message }));
    if (part.kind === 'row') rows.push(part.row);
  }
  return rows;
}
