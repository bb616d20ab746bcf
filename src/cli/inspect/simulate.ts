import type { Cluster } from '../../my-cluster/inventory.ts';
import type { Row } from '../../my-cluster/report/types.ts';
import type { ClusterTexts } from '../../my-cluster/sentences/texts.ts';

/**
 * The whole failure table. The simulator is loaded only here, so that the first verdict does not wait for it.
 * @throws Error if the cluster cannot be simulated.
 */
export async function simulateRows(text: ClusterTexts, cluster: Cluster): Promise<Row[]> {
  const { simulateFailures } = await import('../../my-cluster/report/simulate.ts');
  const rows: Row[] = [];
  for (const part of simulateFailures(cluster)) {
    if (part.kind === 'error') throw new Error(text('report.error', { message: part.message }));
    if (part.kind === 'row') rows.push(part.row);
  }
  return rows;
}
