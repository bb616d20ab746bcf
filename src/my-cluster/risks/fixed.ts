/** The cluster as it would be after a risk's fix. */
import type { Cluster } from '../assumptions.ts';
import { remedyOf } from './remedies/remedies.ts';
import type { Risk } from './risks.ts';

/**
 * Returns the cluster with the risk's fix applied, or undefined if the fix changes nothing that the report can show.
 */
export function withFix(cluster: Cluster, risk: Risk): Cluster | undefined {
  const { fixed } = remedyOf(cluster, risk);
  return JSON.stringify(fixed) === JSON.stringify(cluster) ? undefined : fixed;
}
