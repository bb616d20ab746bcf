/** The visible range and the ticks of the time axis, in seconds since the start of the timeline. */
import { architectures } from '#course/three-architectures/architectures.ts';
import type { Timeline } from '#course/three-architectures/timeline.ts';
import type { ShownResults } from './useComparison.ts';

export interface Axis {
  readonly fromS: number;
  readonly lengthS: number;
}

const outagesOf = (results: ShownResults) => architectures.flatMap((each) => results[each]?.outages ?? []);

/** Returns an axis that covers all faults and outages, with a small margin. */
export function wholeAxis({ faults }: Timeline, results: ShownResults): Axis {
  const ends = [...faults.map(({ atS }) => atS), ...outagesOf(results).map(({ untilS }) => untilS)];
  return { fromS: 0, lengthS: Math.max(60, ...ends) * 1.04 };
}

const ZOOMED_LENGTH_S = 900;
const ZOOM_LEAD_IN_S = 300;

/** Returns the 15 minutes around the start of the first outage; undefined if the whole axis is hardly longer. */
export function zoomedAxisOf({ lengthS }: Axis, results: ShownResults): Axis | undefined {
  const firstS = Math.min(...outagesOf(results).map(({ sinceS }) => sinceS));
  if (!Number.isFinite(firstS) || lengthS < 2 * ZOOMED_LENGTH_S) return undefined;
  const fromS = Math.floor((firstS - ZOOM_LEAD_IN_S) / ZOOM_LEAD_IN_S) * ZOOM_LEAD_IN_S;
  return { fromS: Math.max(0, fromS), lengthS: ZOOMED_LENGTH_S };
}

/** Candidate tick intervals. The first that leaves space for the labels is used. */
const STEPS_S = [60, 300, 600, 1800, 3600, 7200, 14_400, 28_800, 43_200];
const TICKS_MAX = 5;
/** The fraction of the axis beyond which no tick is drawn, because its label would overflow. */
const LAST_TICK_FRACTION = 0.82;

/** Returns the times of the ticks. */
export function ticksOf({ fromS, lengthS }: Axis): readonly number[] {
  const stepS = STEPS_S.find((seconds) => lengthS / seconds < TICKS_MAX) ?? lengthS;
  const first = Math.ceil(fromS / stepS);
  const last = Math.floor((fromS + LAST_TICK_FRACTION * lengthS) / stepS);
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * stepS);
}
