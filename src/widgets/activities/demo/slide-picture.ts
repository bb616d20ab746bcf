/** Filters that simplify the cluster picture and the timeline on a slide. */
import type { ClusterView, Counter } from '../../workbench/picture/view.ts';
import type { Phase } from '../../workbench/timeline/phases.ts';

/**
 * Whether a timeline phase appears on the slide. Installation and configuration are hidden, because the terminal
 * shows them. Before the first shown step, only failures matter.
 */
export function isPhaseShownOnSlide({ kind, state, atMs }: Phase, firstStepMs: number): boolean {
  if (kind === 'package-installed' || kind === 'configured') return false;
  return (
    atMs >= firstStepMs || kind === 'start' || kind === 'earlier' || state === 'failed' || state === 'fenced'
  );
}

/**
 * Hides the downtime counter of a healthy cluster, unless the outage is ongoing or ended after `stepStartMs`, when
 * the current demo step began. The script's own starts and migrations are no failures, so `isOnScript` always hides it.
 */
export function withoutPastDowntime(view: ClusterView, stepStartMs: number, isOnScript = false): ClusterView {
  const { summary, nodes } = view;
  if (!summary || nodes.some(({ tone }) => tone !== 'healthy')) return view;
  const isCurrent = ({ id, tone, ms, untilAtMs }: Counter) =>
    id !== 'downtime' ||
    (!isOnScript && (tone !== undefined || (ms > 0 && untilAtMs !== undefined && untilAtMs > stepStartMs)));
  return { ...view, summary: { ...summary, counters: summary.counters.filter(isCurrent) } };
}
