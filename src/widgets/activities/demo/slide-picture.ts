/** What the picture and the timeline leave out on a slide. */
import type { ClusterView, Counter } from '../../workbench/picture/view.ts';
import type { Phase } from '../../workbench/timeline/phases.ts';

/** Installing and configuring are seen in the terminal. The strip keeps what happens to the cluster. */
export function isForAudience({ kind }: Phase): boolean {
  return kind !== 'package-installed' && kind !== 'configured';
}

/** Beside a healthy cluster, a slide shows no downtime unless it lasts or belongs to the step that began at `stepMs`. */
export function withoutPastDowntime(view: ClusterView, stepMs: number): ClusterView {
  const { summary, nodes } = view;
  if (!summary || nodes.some(({ tone }) => tone !== 'healthy')) return view;
  const isCurrent = ({ id, tone, ms, untilAtMs }: Counter) =>
    id !== 'downtime' || tone !== undefined || (ms > 0 && untilAtMs !== undefined && untilAtMs > stepMs);
  return { ...view, summary: { ...summary, counters: summary.counters.filter(isCurrent) } };
}
