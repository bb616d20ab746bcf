/** Computes the longest time between two runs of a replication or backup job, which is the most data that is lost. */
import { nextEvent, readCalendarEvent } from '#simulator/replication/calendar.ts';

/** The time from which a schedule is evaluated. Any fixed day works. */
const START_S = Date.UTC(2026, 0, 5) / 1000;
/** The period over which a schedule is evaluated, long enough for every weekday to recur. */
const SPAN_S = 8 * 86_400;
const RUNS_MAX = 12_000;
/** The shortest possible gap, because the scheduler checks for due jobs once a minute. */
const GAP_S_MIN = 60;

const DAY_S = 86_400;
const YEAR_DAYS = 366;

const gaps = new Map<string, number | undefined>();
const pauses = new Map<string, number>();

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

function measurePause(schedule: string, startS: number): number {
  const event = readCalendarEvent(schedule);
  let longest = 0;
  for (let day = 0; day < YEAR_DAYS && !('problem' in event);) {
    const next = nextEvent(event, startS + (day + 1) * DAY_S - 1);
    if (next === undefined) break;
    const nextDay = Math.floor((next - startS) / DAY_S);
    longest = Math.max(longest, nextDay - day);
    day = Math.max(nextDay, day + 1);
  }
  return longest;
}

/** The most days from one run to the next, or to the first, in the year from the given day on. */
export function longestPauseDays(schedule: string, day?: string): number {
  const key = `${day} ${schedule}`;
  const days =
    pauses.get(key) ?? measurePause(schedule, day === undefined ? START_S : Date.parse(day) / 1000);
  pauses.set(key, days);
  return days;
}

/** Whether a schedule runs more than once from the given day on; undefined if it is invalid. */
export function isRecurring(schedule: string, day?: string): boolean | undefined {
  const event = readCalendarEvent(schedule);
  if ('problem' in event) return undefined;
  const next = nextEvent(event, day === undefined ? START_S : Date.parse(day) / 1000);
  return next !== undefined && nextEvent(event, next + 86_400) !== undefined;
}
