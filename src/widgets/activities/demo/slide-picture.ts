/** Filters that simplify the cluster picture and the timeline on a slide. */
import type { ClusterView, Counter } from '../../workbench/picture/view.ts';
import type { Phase } from '../../workbench/timeline/phases.ts';

const SLIDE_PHASES_MAX = 4;
/** Phases that end a fault. */
const REPAIRS: readonly Phase['kind'][] = [
  'powered-on',
  'booted',
  'cable-in',
  'switch-on',
  'feed-on',
  'path-back',
  'paths-healed',
  'unit-back',
];
/** Phases that only lead up to a result, or accompany one. */
const INTERMEDIATE: readonly Phase['kind'][] = [
  'guest-starts',
  'shutdown-begins',
  'migration-begins',
  'node-unknown',
  'replication-failed',
];

function importance({ kind, state }: Phase): number {
  if (INTERMEDIATE.includes(kind)) return 0;
  return state === 'failed' || state === 'fenced' ? 2 : 1;
}

/**
 * Chooses the few timeline phases that matter for the step that began at `stepStartMs`: its own, and those since a
 * fault that still lasts. The current phase always stays. Installation and configuration are left to the terminal.
 */
export function phasesOnSlide(all: readonly Phase[], stepStartMs: number): readonly Phase[] {
  const phases = all.filter(({ kind }) => kind !== 'package-installed' && kind !== 'configured');
  const repairedAt = phases.findLastIndex(({ kind }) => REPAIRS.includes(kind));
  const fault = phases.slice(repairedAt + 1).find((phase) => importance(phase) === 2);
  const fromMs = Math.min(stepStartMs, fault?.atMs ?? stepStartMs);
  const earlier = phases
    .slice(0, -1)
    .filter(({ kind, atMs }) => atMs >= fromMs && kind !== 'earlier')
    .sort((a, b) => importance(a) - importance(b))
    .slice(1 - SLIDE_PHASES_MAX);
  return phases.filter((phase) => phase === phases.at(-1) || earlier.includes(phase));
}

/**
 * Hides the downtime counter while no node has failed, unless the outage is ongoing or ended after `stepStartMs`, when
 * the current demo step began. The script's own starts and migrations are no failures, so in a healthy cluster
 * `isOnScript` always hides it.
 */
export function withoutPastDowntime(view: ClusterView, stepStartMs: number, isOnScript = false): ClusterView {
  const { summary, nodes } = view;
  if (!summary || nodes.some(({ tone }) => tone === 'failed' || tone === 'fenced')) return view;
  const isPlanned = isOnScript && nodes.every(({ tone }) => tone === 'healthy');
  const isCurrent = ({ id, tone, ms, untilAtMs }: Counter) =>
    id !== 'downtime' ||
    (!isPlanned && (tone !== undefined || (ms > 0 && untilAtMs !== undefined && untilAtMs > stepStartMs)));
  return { ...view, summary: { ...summary, counters: summary.counters.filter(isCurrent) } };
}
