/** Divides a run into the phases that the timeline strip shows, and maps between time and position on it. */
import type { Step, StepKind } from '../../../simulator/story/step.ts';

/** The steps that start a phase, with the state colour of that phase. */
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
  'guest-shut-down': 'unknown',
  'guest-paused': 'blocked',
  'guest-resumed': 'healthy',
  'guest-starts': 'degraded',
  'guest-answers': 'healthy',
  'guest-moved': 'healthy',
  'pool-suspended': 'blocked',
  'pool-resumed': 'healthy',
  'resilver-begins': 'degraded',
  'resilver-ends': 'healthy',
  'scrub-repaired': 'healthy',
} as const satisfies Partial<Record<StepKind, string>>;

type PhaseKind = keyof typeof PHASE_STATES;

export interface Phase {
  readonly kind: PhaseKind | 'start' | 'earlier';
  readonly state: (typeof PHASE_STATES)[PhaseKind];
  readonly atMs: number;
  /** Hosts, guests or devices. */
  readonly about: readonly string[];
}

/** A phase on the strip. `left` and `width` are shares of the strip's width. */
export interface Segment extends Phase {
  readonly durationMs: number;
  readonly left: number;
  readonly width: number;
}

const PHASES_MAX = 7;
/** A consequence that follows this quickly belongs to the phase of its cause. */
const MERGE_MS = 500;

const startsPhase = (kind: string): kind is PhaseKind => Object.hasOwn(PHASE_STATES, kind);

/** `steps` are in order of time. A long run keeps only its latest phases, since the last fault; the first entry stands for everything before. */
export function phasesOf(
  steps: readonly Step[],
  startMs: number,
  guestName: (vmid: string) => string,
): readonly Phase[] {
  const phases: Phase[] = [];
  for (const { what, atMs, because, ...step } of steps) {
    const { kind } = what;
    if (!startsPhase(kind) || atMs < startMs) continue;
    const isGuest = kind.startsWith('guest-') || kind === 'no-place';
    const about = 'unit' in what ? [what.unit] : isGuest ? step.about.map(guestName) : step.about;
    const last = phases.at(-1);
    const isImmediate = last !== undefined && atMs - last.atMs < MERGE_MS;
    if (last?.kind === kind && isImmediate) {
      phases[phases.length - 1] = { ...last, about: [...new Set([...last.about, ...about])] };
    } else if (!(isImmediate && because)) phases.push({ kind, state: PHASE_STATES[kind], atMs, about });
  }
  const lastFault = phases.findLastIndex(({ state }) => state === 'failed');
  const first = phases.length > PHASES_MAX ? Math.max(lastFault, phases.length - PHASES_MAX) : 0;
  const kind = first > 0 ? 'earlier' : 'start';
  return [{ kind, state: 'unknown', atMs: startMs, about: [] }, ...phases.slice(first)];
}

/** Longer phases are wider, but only up to a limit, so that one of a few seconds stays readable beside an hour. */
export function segmentsOf(phases: readonly Phase[], endMs: number): readonly Segment[] {
  const sized = phases.map((phase, at) => {
    const durationMs = Math.max(0, (phases[at + 1]?.atMs ?? endMs) - phase.atMs);
    return { ...phase, durationMs, weight: at === 0 ? 0.7 : 1 + Math.min(0.4, durationMs / 300_000) };
  });
  const total = sized.reduce((sum, { weight }) => sum + weight, 0);
  let right = 0;
  return sized.map(({ weight, ...phase }) => {
    const left = right;
    right += weight / total;
    return { ...phase, left, width: weight / total };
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
