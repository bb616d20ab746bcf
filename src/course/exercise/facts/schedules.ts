/** Finds the longest gap in a replication schedule. */
import { memoize } from '#simulator/kernel/memoize.ts';
import { nextEvent, readCalendarEvent } from '#simulator/replication/calendar.ts';
import { DEFAULT_SCHEDULE } from '#simulator/replication/jobs.ts';

const WEEK_S = 7 * 86_400;
const NEVER = Number.POSITIVE_INFINITY;

const pausesOf = memoize((schedule: string) => {
  const event = readCalendarEvent(schedule);
  if ('problem' in event) return { longestS: NEVER };
  // The scheduler starts jobs on the minute.
  const runAfter = (seconds: number) => Math.ceil((nextEvent(event, seconds) ?? NEVER) / 60) * 60;
  let last = runAfter(0);
  let longestS = last === NEVER ? NEVER : 0;
  for (const end = last + WEEK_S; last < end;) {
    const next = runAfter(last);
    longestS = Math.max(longestS, next - last);
    last = next;
  }
  return { longestS };
});

/** The longest time between two runs within a week. A schedule such as `0,1` has both short and long pauses. */
export function longestPauseS(schedule = DEFAULT_SCHEDULE): number {
  return pausesOf(schedule).longestS;
}
