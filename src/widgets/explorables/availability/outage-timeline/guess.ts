/** The prediction question: how does splitting an outage affect the availability? */
import { splitLongest } from '#course/models/outage-timeline/edit.ts';
import { evaluateTimeline, type TimelineSettings } from '#course/models/outage-timeline/model.ts';

export const TRENDS = ['rises', 'same', 'falls'] as const;

/**
 * Returns how the availability has changed. Undefined unless the current timeline (`now`) is the initial one
 * (`opening`) with its outage split once.
 */
export function trendAfterSplit(opening: TimelineSettings, now: TimelineSettings) {
  if (JSON.stringify(now) !== JSON.stringify(splitLongest(opening))) return undefined;
  const difference =
    evaluateTimeline(now).observed.unavailability - evaluateTimeline(opening).observed.unavailability;
  if (Math.abs(difference) < 1e-9) return 'same';
  return difference < 0 ? 'rises' : 'falls';
}
