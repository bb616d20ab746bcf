/** Computes the longest time between two runs of a replication job, which is the most data that a failover loses. */
import { nextEvent, readCalendarEvent } from '../../simulator/replication/calendar.ts';

/** The time from which a schedule is evaluated. Any fixed day works. */
const START_S = Date.UTC(2026, 0, 5) / 1000;
/** The period over which a schedule is evaluated, long enough for every weekday to recur. */
const SPAN_S = 8 * 86_400;
const RUNS_MAX = 12_000;
/** The shortest possible gap, because the scheduler checks for due jobs once a minute. */
const GAP_S_MIN = 60;

const gaps = new Map<string, number | undefined>();

function measure(schedule: string): number | undefined {
  const event = readCalendarEvent(schedule);
  if ('problem' in event) return undefined;
  const first = nextEvent(event, START_S);
  if (first === undefined) return undefined;
  let longest = GAP_S_MIN;
  for (let at = first, runs = 0; at < first + SPAN_S && runs < RUNS_MAX; runs++) {
    const next = nextEvent(event, at + GAP_S_MIN - 1);
    if (next === undefined) return undefined;
    longest = Math.max(longest, next - at);
    at = next;
  }
  return longest;
}

/**
 * Returns the longest gap between two runs, in seconds; undefined for a schedule that is invalid or does not repeat.
 */
export function longestGap(schedule: string): number | undefined {
  if (!gaps.has(schedule)) gaps.set(schedule, measure(schedule));
  return gaps.get(schedule);
}

/** Whether a schedule runs more than once from the given day on; undefined if it is invalid. */
export function isRecurring(schedule: string, day?: string): boolean | undefined {
  const event = readCalendarEvent(schedule);
  if ('problem' in event) return undefined;
  const next = nextEvent(event, day === undefined ? START_S : Date.parse(day) / 1000);
  return next !== undefined && nextEvent(event, next + 86_400) !== undefined;
}
