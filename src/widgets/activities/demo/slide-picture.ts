/** What the picture and the timeline leave out on a slide. */
import type { ClusterView, Counter } from '../../workbench/picture/view.ts';
import type { Phase } from '../../workbench/timeline/phases.ts';

/** Installing and configuring are seen in the terminal. Of the time before the first shown step, only failures matter. */
export function isForAudience({ kind, state, atMs }: Phase, firstStepMs: number): boolean {
  if (kind === 'package-installed' || kind === 'configured') return false;
  return (
    atMs >= firstStepMs || kind === 'start' || kind === 'earlier' || state === 'failed' || state === 'fenced'
  );
}

/** Beside a healthy cluster, a slide shows no downtime unless it lasts or belongs to the step that began at `stepMs`. */
export function withoutPastDowntime(view: ClusterView, stepMs: number): ClusterView {
  const { summary, nodes } = view;
  if (!summary || nodes.some(({ tone }) => tone !== 'healthy')) return view;
  const isCurrent = ({ id, tone, ms, untilAtMs }: Counter) =>
    id !== 'downtime' || tone !== undefined || (ms > 0 && untilAtMs !== undefined && untilAtMs > stepMs);
  return { ...view, summary: { ...summary, counters: summary.counters.filter(isCurrent) } };
}
