/** Places the shown steps on the demo's playing time, and converts between that time and a position in the script. */
import { minuteClockText } from '#i18n/duration.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import { type PlaybackStatus, shownIndex } from './model.ts';
import { type ShownStep, stepAt } from './outline.ts';

/**
 * Each step's playing time in milliseconds, by step index: until its result appears in each input mode, and for which
 * the result then stays.
 */
export type StepTimes = Readonly<Record<InputMode | 'result', readonly number[]>>;

export interface TimedStep extends ShownStep {
  readonly startMs: number;
  readonly resultMs: number;
  readonly endMs: number;
}

/** The arguments of a seek. With `keepsResult`, the offset counts from the result of the step before `index`. */
export type SeekTarget = readonly [index: number, keepsResult?: boolean, offsetMs?: number];

/** Without `times`, all steps are equally long. The demo ends as soon as its last result appears. */
export function timelineOf(
  steps: readonly ShownStep[],
  form: InputMode,
  times?: StepTimes,
): readonly TimedStep[] {
  let endMs = 0;
  return steps.map((step) => {
    const startMs = endMs;
    const resultMs = startMs + (times?.[form][step.index] ?? 2);
    endMs = resultMs + (step === steps.at(-1) ? 0 : (times?.result[step.index] ?? 1));
    return { ...step, startMs, resultMs, endMs };
  });
}

/** The playing time of consecutive steps. */
export function lengthMs(steps: readonly TimedStep[]): number {
  return (steps.at(-1)?.endMs ?? 0) - (steps[0]?.startMs ?? 0);
}

/** `3:07`. */
export function timeText(ms: number): string {
  return minuteClockText(Math.floor(ms / 1000));
}

/** The playing time at a position. The viewer's changes can make a step longer; the time then waits for it. */
export function elapsedMs(
  timeline: readonly TimedStep[],
  play: Pick<PlaybackStatus, 'stepIndex' | 'phase'>,
  offsetMs: number,
): number {
  const step = stepAt(timeline, shownIndex(play));
  if (!step || step.index < shownIndex(play)) return lengthMs(timeline);
  if (step.index !== shownIndex(play)) return step.startMs;
  return play.phase === 'done'
    ? Math.min(step.endMs, step.resultMs + offsetMs)
    : Math.min(step.resultMs, step.startMs + offsetMs);
}

/** The seek that leads to a playing time within a step. */
export function targetAt({ index, startMs, resultMs }: TimedStep, ms: number): SeekTarget {
  return ms < resultMs ? [index, false, ms - startMs] : [index + 1, true, ms - resultMs];
}
