/** The longest time between two runs of a replication schedule. */
import { memoize } from '#simulator/kernel/memoize.ts';
import { nextEvent, readCalendarEvent } from '#simulator/replication/calendar.ts';

const MINUTE_S = 60;
const DAY_S = 86_400;
const HORIZON_S = 366 * DAY_S;

function search(schedule: string, midnightS: number): number | undefined {
  const event = readCalendarEvent(schedule);
  if ('problem' in event) return undefined;
  const after = (atS: number): number => nextEvent(event, atS) ?? Number.POSITIVE_INFINITY;
  const firstS = after(midnightS - 1);
  const dayEndS = firstS - (firstS % DAY_S) + DAY_S;
  if (!Number.isFinite(firstS)) return undefined;
  let longestS = 0;
  let lastS = firstS;
  for (let atS = after(lastS); atS < dayEndS; atS = after(lastS)) {
    longestS = Math.max(longestS, atS - lastS);
    lastS = atS;
  }
  // Every day with runs has them at the same times, so only the gaps between days remain.
  const activeS = lastS - firstS;
  while (lastS < firstS + HORIZON_S) {
    const nextS = after(lastS);
    longestS = Math.max(longestS, nextS - lastS);
    lastS = nextS + activeS;
  }
  // The scheduler starts jobs on the minute.
  return Number.isFinite(longestS) ? Math.ceil(longestS / MINUTE_S) * MINUTE_S * 1000 : undefined;
}

const searchFrom = memoize((midnightS: string) =>
  memoize((schedule: string) => ({ ms: search(schedule, Number(midnightS)) })),
);

/**
 * Returns the longest interval between runs in the year after `fromS` (seconds since 1970). Undefined if the schedule
 * is invalid or ends.
 */
export function longestIntervalMs(schedule: string, fromS: number): number | undefined {
  return searchFrom(String(fromS - (fromS % DAY_S)))(schedule).ms;
}
