/** Where the spans of a story lie on a picture's width: numbers between 0 and 100. */
import type { NodeState } from '../../../simulator/story/node-spans.ts';
import type { StoryView } from './story-view.ts';

/** The stretch of virtual time that a picture shows, in milliseconds. */
export interface Stretch {
  readonly fromMs: number;
  readonly toMs: number;
}

/** `away`: a guest without answer. */
export interface Block {
  readonly state: NodeState | 'away';
  readonly left: number;
  readonly width: number;
}

/** A part of the width lies before the fault, so that one sees what was there. */
const BEFORE = 0.06;
const SHORTEST_MS = 10_000;

/** From shortly before the fault until the last thing that came of it, or as long as a guest is away. */
export function stretchOf({ startMs, nowMs, steps, outages }: StoryView): Stretch {
  const ends = [...steps.map(({ atMs }) => atMs), ...outages.map(({ untilAtMs = nowMs }) => untilAtMs)];
  const lengthMs = Math.max(SHORTEST_MS, Math.max(...ends) - startMs);
  return { fromMs: startMs - lengthMs * BEFORE, toMs: startMs + lengthMs * (1 + BEFORE) };
}

/** Two stories under each other, each from its own fault on: the longer one decides. */
export function sameLength(stretch: Stretch, ...others: readonly Stretch[]): Stretch {
  const lengthMs = Math.max(...[stretch, ...others].map(({ fromMs, toMs }) => toMs - fromMs));
  const faultMs = stretch.fromMs + ((stretch.toMs - stretch.fromMs) * BEFORE) / (1 + 2 * BEFORE);
  const before = (lengthMs * BEFORE) / (1 + 2 * BEFORE);
  return { fromMs: faultMs - before, toMs: faultMs - before + lengthMs };
}

export function placeOf(atMs: number, { fromMs, toMs }: Stretch): number {
  return (100 * (Math.min(Math.max(atMs, fromMs), toMs) - fromMs)) / (toMs - fromMs);
}

const TICK_STEPS_S = [5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600];
const TICKS_MAX = 5;

/** Round times since the fault for the axis, in milliseconds; the last one leaves room for its text. */
export function ticksOf(lengthMs: number): readonly number[] {
  const stepMs = 1000 * (TICK_STEPS_S.find((s) => lengthMs / (s * 1000) <= TICKS_MAX) ?? 86_400);
  return Array.from({ length: Math.ceil((lengthMs * 0.9) / stepMs) }, (_, tick) => tick * stepMs);
}

interface Span {
  readonly sinceMs: number;
  readonly untilAtMs?: number;
}

function blocksOf<S extends Span>(
  spans: readonly S[],
  stateOf: (span: S) => Block['state'],
  stretch: Stretch,
  nowMs: number,
): readonly Block[] {
  return spans
    .filter(({ sinceMs, untilAtMs = nowMs }) => sinceMs < stretch.toMs && untilAtMs > stretch.fromMs)
    .map((span) => {
      const left = placeOf(span.sinceMs, stretch);
      return { state: stateOf(span), left, width: placeOf(span.untilAtMs ?? nowMs, stretch) - left };
    });
}

export interface Lane {
  readonly name: string;
  readonly blocks: readonly Block[];
}

/** A lane for each node, then one for each guest that was away. */
export function lanesOf({ nodes, outages, nowMs }: StoryView, stretch: Stretch): readonly Lane[] {
  const guests = [...new Set(outages.map(({ label }) => label))];
  return [
    ...nodes.map(({ name, spans }) => ({
      name,
      blocks: blocksOf(spans, ({ state }) => state, stretch, nowMs),
    })),
    ...guests.map((name) => ({
      name,
      blocks: blocksOf(
        outages.filter(({ label }) => label === name),
        () => 'away',
        stretch,
        nowMs,
      ),
    })),
  ];
}
