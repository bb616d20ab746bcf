/** Divides a run into the phases that the timeline strip shows, and maps between time and position on it. */
import type { OperationKind } from '#simulator/story/operations.ts';
import type { StepKind } from '#simulator/story/step.ts';
import type { Tone } from '../../ui/drawings/StatusIcon.tsx';

/**
 * The events that start a phase, with the state colour of that phase. A change to a pool's layout is neutral, because
 * it can succeed and still be a mistake that cannot be undone.
 */
const PHASE_STATES = {
  'power-cut': 'failed',
  reset: 'failed',
  'watchdog-reset': 'fenced',
  'shut-down': 'unknown',
  'powered-on': 'unknown',
  booted: 'healthy',
  'cable-out': 'failed',
  'cable-in': 'healthy',
  'switch-off': 'failed',
  'switch-on': 'healthy',
  'feed-off': 'failed',
  'feed-on': 'healthy',
  'path-cut': 'failed',
  'path-back': 'healthy',
  partition: 'failed',
  'paths-healed': 'healthy',
  'disk-out': 'degraded',
  'disk-in': 'healthy',
  'disk-errors': 'degraded',
  'disk-well': 'healthy',
  'unit-died': 'failed',
  'unit-stopped': 'degraded',
  'unit-back': 'healthy',
  'quorum-lost': 'blocked',
  'quorum-gained': 'healthy',
  'node-unknown': 'unknown',
  fence: 'fenced',
  'no-place': 'blocked',
  'guest-stopped': 'unknown',
  'shutdown-begins': 'unknown',
  'guest-paused': 'blocked',
  'guest-out-of-space': 'blocked',
  'guest-resumed': 'healthy',
  'guest-starts': 'degraded',
  'guest-answers': 'healthy',
  'guest-moved': 'healthy',
  'pool-suspended': 'blocked',
  'pool-resumed': 'healthy',
  'resilver-begins': 'degraded',
  'resilver-ends': 'healthy',
  'scrub-repaired': 'healthy',
  'cluster-created': 'healthy',
  'cluster-joined': 'healthy',
  'qdevice-added': 'healthy',
  'package-installed': 'unknown',
  configured: 'unknown',
  'replication-done': 'healthy',
  'replication-failed': 'failed',
  'migration-begins': 'unknown',
  'migration-failed': 'failed',
  'pool-created': 'unknown',
  'pool-destroyed': 'unknown',
  'pool-extended': 'unknown',
  'device-attached': 'unknown',
  'device-detached': 'unknown',
  'scrub-begins': 'unknown',
  'scrub-ends': 'unknown',
  'scrub-canceled': 'unknown',
  'expansion-begins': 'unknown',
  'expansion-ends': 'unknown',
  'removal-begins': 'unknown',
  'removal-ends': 'unknown',
  'removal-canceled': 'unknown',
  'checksum-errors': 'degraded',
  'snapshot-taken': 'healthy',
  'snapshot-received': 'healthy',
  'snapshot-restored': 'unknown',
  'dataset-created': 'unknown',
  'dataset-destroyed': 'unknown',
  'dataset-changed': 'unknown',
  'osd-up': 'healthy',
  'osd-down': 'degraded',
  'osd-out': 'degraded',
  'ceph-healthy': 'healthy',
  'ceph-blocks': 'blocked',
  'ceph-resumes': 'healthy',
} as const satisfies Partial<Record<StepKind | OperationKind, Tone>>;

type PhaseKind = keyof typeof PHASE_STATES;

/** An event that may start a phase. */
export interface PhaseStart {
  readonly kind: StepKind | OperationKind;
  readonly atMs: number;
  readonly about: readonly string[];
  readonly isConsequence: boolean;
  /** Set for routine events and side effects, which appear in the event list but start no phase. */
  readonly isMinor?: boolean;
}

export interface Phase {
  readonly kind: PhaseKind | 'start' | 'earlier';
  readonly state: Tone;
  readonly atMs: number;
  /** The names of the hosts, guests or devices concerned. */
  readonly about: readonly string[];
}

/** A phase on the strip. `left` and `width` are fractions of the strip's width. */
export interface Segment extends Phase {
  readonly label: string;
  readonly durationMs: number;
  readonly left: number;
  readonly width: number;
}

const PHASES_MAX = 8;
/** A consequence that follows this quickly belongs to the phase of its cause. */
const MERGE_MS = 500;

const startsPhase = (kind: string): kind is PhaseKind => Object.hasOwn(PHASE_STATES, kind);

const initialPhase = (kind: Phase['kind'], atMs: number): Phase => ({
  kind,
  state: 'unknown',
  atMs,
  about: [],
});

/**
 * Builds the phases from chronological events. A long run keeps only its latest phases, since the last fault; the
 * first entry represents everything earlier.
 */
export function phasesOf(events: readonly PhaseStart[], startMs: number): readonly Phase[] {
  const phases: Phase[] = [];
  for (const { kind, atMs, about, isConsequence, isMinor } of events) {
    if (!startsPhase(kind) || isMinor || atMs < startMs) continue;
    const last = phases.at(-1);
    const isImmediate = last !== undefined && atMs - last.atMs < MERGE_MS;
    if (last?.kind === kind && isImmediate) {
      // For configuration commands, name only the latest.
      const names = kind === 'configured' ? about : [...new Set([...last.about, ...about])];
      phases[phases.length - 1] = { ...last, about: names };
    } else if (!(isImmediate && isConsequence)) phases.push({ kind, state: PHASE_STATES[kind], atMs, about });
  }
  // Replication fails in every failover, and must not push the failover itself off the strip.
  const kept = phases.filter(
    ({ kind }, at) =>
      phases.length <= PHASES_MAX ||
      !kind.startsWith('replication-') ||
      at >= phases.length - (kind === 'replication-done' ? 2 : 1),
  );
  const lastFault = kept.findLastIndex(
    ({ kind, state }) => state === 'failed' && kind !== 'replication-failed',
  );
  const first = kept.length > PHASES_MAX ? Math.max(lastFault, kept.length - PHASES_MAX) : 0;
  return [initialPhase(first > 0 ? 'earlier' : 'start', startMs), ...kept.slice(first)];
}

/**
 * Widths for estimating a label's size: a generous average character of the system fonts, and a segment's border and
 * padding.
 */
const CHARACTER_EM = 0.58;
const FRAME_EM = 0.9;

/** The width that a label needs on two lines. */
function labelEm(label: string): number {
  const breaks = [...label.matchAll(/ /g)].map(({ index }) => Math.max(index, label.length - index - 1));
  return Math.min(label.length, ...breaks) * CHARACTER_EM + FRAME_EM;
}

/**
 * Lays the phases out on the strip. Each gets the width that its label needs; the oldest are dropped until all fit.
 * Longer phases get more of the remaining width, but only up to a limit, so that one of a few seconds stays readable
 * beside an hour.
 */
export function segmentsOf(
  phases: readonly Phase[],
  endMs: number,
  stripEm: number,
  labelOf: (phase: Phase) => string,
): readonly Segment[] {
  const sized = phases.map((phase, at) => {
    const durationMs = Math.max(0, (phases[at + 1]?.atMs ?? endMs) - phase.atMs);
    const isInitial = phase.kind === 'start' || phase.kind === 'earlier';
    const weight = isInitial ? 0.7 : 1 + Math.min(0.4, durationMs / 300_000);
    return { ...phase, durationMs, weight, label: labelOf(phase) };
  });
  const neededEm = sized.reduce((sum, { label }) => sum + labelEm(label), 0);
  if (neededEm > stripEm && phases.length > 2)
    return segmentsOf(
      [initialPhase('earlier', phases[0]?.atMs ?? 0), ...phases.slice(2)],
      endMs,
      stripEm,
      labelOf,
    );
  const totalEm = Math.max(stripEm, neededEm);
  const emPerWeight = (totalEm - neededEm) / sized.reduce((sum, { weight }) => sum + weight, 0);
  let right = 0;
  return sized.map(({ weight, ...phase }) => {
    const left = right;
    const width = (labelEm(phase.label) + weight * emPerWeight) / totalEm;
    right += width;
    return { ...phase, left, width };
  });
}

export function positionAt(segments: readonly Segment[], atMs: number): number {
  const segment = segments.findLast((one) => one.atMs <= atMs);
  if (!segment) return 0;
  return segment.left + segment.width * Math.min(1, (atMs - segment.atMs) / Math.max(1, segment.durationMs));
}

export function timeAt(segments: readonly Segment[], position: number): number {
  const segment = segments.findLast(({ left }) => left <= position);
  if (!segment) return 0;
  return Math.round(segment.atMs + (segment.durationMs * (position - segment.left)) / segment.width);
}
