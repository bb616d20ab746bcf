/** Finds the next occurrence of a calendar event. */
import { memoize } from '../kernel/memoize.ts';
import { type CalendarEvent, type Field, LAST_YEAR, parseCalendarEvent } from './calendar-parser.ts';

/** A memoised `parseCalendarEvent`. */
export const readCalendarEvent = memoize(parseCalendarEvent);

/** The API's error message if the schedule is invalid. */
export function scheduleProblem(text: string): string | undefined {
  const event = readCalendarEvent(text);
  return 'problem' in event
    ? `invalid format - invalid calendar event '${text}' - ${event.problem}`
    : undefined;
}

function has(field: Field, value: number): boolean {
  if (field === 'any') return true;
  return field.some(
    ({ from, to, every }) =>
      value >= from && value <= to && (every === 0 ? value === from : (value - from) % every === 0),
  );
}

/** The smallest matching value between `from` and `limit`, if any. */
function nextIn(field: Field, from: number, limit: number): number | undefined {
  for (let value = from; value <= limit; value++) if (has(field, value)) return value;
  return undefined;
}

const DAY_MS = 86_400_000;
/**
 * The step limit, which ends the search for an impossible date such as 30 February. It is high enough to find a 29
 * February on a given weekday.
 */
const STEPS_MAX = 2000;

function timeOnDay(event: CalendarEvent, after: number): number | undefined {
  const [hour, minute, second] = [Math.floor(after / 3600), Math.floor(after / 60) % 60, after % 60];
  for (let h = nextIn(event.hours, hour, 23); h !== undefined; h = nextIn(event.hours, h + 1, 23)) {
    const isSameHour = h === hour;
    const firstMinute = isSameHour ? minute : 0;
    for (
      let m = nextIn(event.minutes, firstMinute, 59);
      m !== undefined;
      m = nextIn(event.minutes, m + 1, 59)
    ) {
      const s = nextIn(event.seconds, isSameHour && m === minute ? second : 0, 59);
      if (s !== undefined) return h * 3600 + m * 60 + s;
    }
  }
  return undefined;
}

/** The first occurrence after `afterS`, if any. Both are seconds since 1970 in local wall-clock time. */
export function nextEvent(event: CalendarEvent, afterS: number): number | undefined {
  const from = afterS + 1;
  let dayMs = Math.floor((from * 1000) / DAY_MS) * DAY_MS;
  for (let step = 0; step < STEPS_MAX; step++) {
    const day = new Date(dayMs);
    const [year, month] = [day.getUTCFullYear(), day.getUTCMonth()];
    if (year > LAST_YEAR) break;
    if (!has(event.years, year)) dayMs = Date.UTC(year + 1, 0);
    else if (!has(event.months, month + 1)) dayMs = Date.UTC(year, month + 1);
    else {
      const isFitting = has(event.weekdays, day.getUTCDay()) && has(event.days, day.getUTCDate());
      const seconds = isFitting ? timeOnDay(event, Math.max(0, from - dayMs / 1000)) : undefined;
      if (seconds !== undefined) return dayMs / 1000 + seconds;
      dayMs += DAY_MS;
    }
  }
  return undefined;
}
