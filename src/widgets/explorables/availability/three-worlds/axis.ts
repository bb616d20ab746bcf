/** Which stretch of a timeline is drawn, and where its marks are. Seconds since the timeline began. */
import { architectures } from '../../../../course/worlds/architectures.ts';
import type { Timeline } from '../../../../course/worlds/timeline.ts';
import type { ShownResults } from './useArena.ts';

export interface Axis {
  readonly fromS: number;
  readonly lengthS: number;
}

const outagesOf = (results: ShownResults) => architectures.flatMap((each) => results[each]?.outages ?? []);

/** A little more than everything that is drawn. */
export function wholeAxis({ faults }: Timeline, results: ShownResults): Axis {
  const ends = [...faults.map(({ atS }) => atS), ...outagesOf(results).map(({ untilS }) => untilS)];
  return { fromS: 0, lengthS: Math.max(60, ...ends) * 1.04 };
}

const EXCERPT_S = 900;
const BEFORE_S = 300;

/** The quarter of an hour in which the first outage begins; undefined where the whole is hardly longer. */
export function excerptOf({ lengthS }: Axis, results: ShownResults): Axis | undefined {
  const firstS = Math.min(...outagesOf(results).map(({ sinceS }) => sinceS));
  if (!Number.isFinite(firstS) || lengthS < 2 * EXCERPT_S) return undefined;
  const fromS = Math.floor((firstS - BEFORE_S) / BEFORE_S) * BEFORE_S;
  return { fromS: Math.max(0, fromS), lengthS: EXCERPT_S };
}

/** Between two marks: the first that leaves room for their words. */
const STEPS_S = [60, 300, 600, 1800, 3600, 7200, 14_400, 28_800, 43_200];
const MARKS_MAX = 5;
/** Later marks would have their words outside. */
const LAST_SHARE = 0.82;

/** The moments that are marked. */
export function marksOf({ fromS, lengthS }: Axis): readonly number[] {
  const stepS = STEPS_S.find((seconds) => lengthS / seconds < MARKS_MAX) ?? lengthS;
  const first = Math.ceil(fromS / stepS);
  const last = Math.floor((fromS + LAST_SHARE * lengthS) / stepS);
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * stepS);
}
