/**
 * Computes the time axis and the lanes (one row per node or guest) for the chart of a story: a fault and its
 * consequences.
 */

import type { Texts } from '#i18n/texts.ts';
import type { Span } from '../../ui/chart/Lanes.tsx';
import { HOST_TONES } from '../terminal/host-state.ts';
import type { ShownOutage, StoryView } from './story-view.ts';
import type { TimelineText } from './texts.ts';

/** The range of virtual time that a chart shows. */
export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The margin before the fault, as a share of the story's length, so that the earlier state is visible. */
const MARGIN = 0.06;
const SHORTEST_MS = 10_000;

/** The range from shortly before the fault until its last consequence, or until now while a guest is down. */
export function timeRangeOf({ startMs, nowMs, steps, outages }: StoryView): TimeRange {
  const ends = [...steps.map(({ atMs }) => atMs), ...outages.map(({ untilAtMs = nowMs }) => untilAtMs)];
  const lengthMs = Math.max(SHORTEST_MS, Math.max(...ends) - startMs);
  return { fromMs: startMs - lengthMs * MARGIN, toMs: startMs + lengthMs * (1 + MARGIN) };
}

/** Extends a range to the longest of several, so that stacked charts share a scale and their faults line up. */
export function alignTimeRange(range: TimeRange, ...others: readonly TimeRange[]): TimeRange {
  const lengthMs = Math.max(...[range, ...others].map(({ fromMs, toMs }) => toMs - fromMs));
  const faultMs = range.fromMs + ((range.toMs - range.fromMs) * MARGIN) / (1 + 2 * MARGIN);
  const before = (lengthMs * MARGIN) / (1 + 2 * MARGIN);
  return { fromMs: faultMs - before, toMs: faultMs - before + lengthMs };
}

const TICK_STEPS_S = [5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600];
const TICKS_MAX = 5;

/**
 * The axis ticks, as round millisecond offsets from the fault. They stop short of the end, so that the last label
 * fits.
 */
export function ticksOf(lengthMs: number): readonly number[] {
  const stepMs = 1000 * (TICK_STEPS_S.find((s) => lengthMs / (s * 1000) <= TICKS_MAX) ?? 86_400);
  return Array.from({ length: Math.ceil((lengthMs * 0.9) / stepMs) }, (_, tick) => tick * stepMs);
}

/** A lane for each node, then one for each guest that was down. */
export function lanesOf(
  { nodes, outages, nowMs }: StoryView,
  text: Texts<TimelineText>,
): readonly { readonly name: string; readonly spans: readonly Span[] }[] {
  const times = (span: Pick<ShownOutage, 'sinceMs' | 'untilAtMs'>) => ({
    from: span.sinceMs,
    to: span.untilAtMs ?? nowMs,
  });
  return [
    ...nodes.map(({ name, spans }) => ({
      name,
      spans: spans.map((span) => ({
        ...times(span),
        tone: HOST_TONES[span.state],
        labels: [text(span.state)],
      })),
    })),
    ...[...new Set(outages.map(({ label }) => label))].map((name) => ({
      name,
      spans: outages
        .filter(({ label }) => label === name)
        .map(
          (outage): Span => ({
            ...times(outage),
            tone: outage.isPlanned ? 'unknown' : 'failed',
            labels: [text(outage.isPlanned ? 'planned' : 'away')],
          }),
        ),
    })),
  ];
}
