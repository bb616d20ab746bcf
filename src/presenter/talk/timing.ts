/** Compares a talk's elapsed time with its plan. */

import { type SlideInfo, totalSeconds } from '../slides.ts';
import type { ShowState } from './state.ts';

export interface Timing {
  /** The time elapsed since the talk began. */
  readonly talkMs: number;
  readonly slideMs: number;
  /** The planned duration of the current slide. */
  readonly slideTargetMs: number;
  readonly talkTargetMs: number;
  /** The delay against the plan; negative if the talk is ahead. */
  readonly behindMs: number;
}

const sumMs = (slides: readonly SlideInfo[]) => totalSeconds(slides) * 1000;

/** The times of a talk that shows the slide with that index at `nowMs`. */
export function timingOf(
  slides: readonly SlideInfo[],
  index: number,
  state: ShowState,
  nowMs: number,
): Timing {
  const talkMs = state.startedAtMs === undefined ? 0 : nowMs - state.startedAtMs;
  const slideMs = state.slideSinceMs === undefined ? 0 : nowMs - state.slideSinceMs;
  const slideTargetMs = (slides[index]?.seconds ?? 0) * 1000;
  const plannedMs = sumMs(slides.slice(0, index)) + Math.min(slideMs, slideTargetMs);
  return { talkMs, slideMs, slideTargetMs, talkTargetMs: sumMs(slides), behindMs: talkMs - plannedMs };
}
