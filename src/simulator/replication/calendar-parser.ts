/**
 * The grammar of calendar events in Proxmox VE (the crate `proxmox-time`):
 * `[WEEKDAYS] [[YEARS-]MONTHS-DAYS] [[HOURS:]MINUTES[:SECONDS]] [UTC]`.
 * A part that does not fit is skipped, and whatever is left at the end is the error.
 */

/** A value or a range (`8..17`), perhaps with a step (`0/15`). A step of 0 means `from` alone. */
interface Span {
  readonly from: number;
  readonly to: number;
  readonly every: number;
}

/** The values that one component of a date or time matches. `any` stands for `*`. */
export type Field = 'any' | readonly Span[];

export interface CalendarEvent {
  /** The days of the week; 0 is Sunday. */
  readonly weekdays: Field;
  readonly years: Field;
  readonly months: Field;
  readonly days: Field;
  readonly hours: Field;
  readonly minutes: Field;
  readonly seconds: Field;
  /** Whether the times are in UTC rather than the node's time zone. */
  readonly isUtc: boolean;
}

/** The error for an invalid calendar event. */
export interface CalendarProblem {
  readonly problem: string;
}

/** A value and the text after it. */
type Parsed<T> = readonly [value: T, rest: string] | undefined;
type Parser<T> = (text: string) => Parsed<T>;

export const LAST_YEAR = 2199;
const DAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];
const KEYWORDS = new Map([
  ['minutely', '*:*'],
  ['hourly', '*:00'],
  ['daily', '00:00'],
  ['weekly', 'mon'],
  ['monthly', '*-01'],
  ['yearly', '01-01'],
  ['annually', '01-01'],
  ['quarterly', '01,04,07,10-01'],
  ['semiannually', '01,07-01'],
  ['semi-annually', '01,07-01'],
]);
const ZERO: Field = [{ from: 0, to: 0, every: 0 }];

function after<T>(prefix: string, parser: Parser<T>, text: string): Parsed<T> {
  return text.startsWith(prefix) ? parser(text.slice(prefix.length)) : undefined;
}

function commaList(item: Parser<readonly Span[]>): Parser<readonly Span[]> {
  return (text) => {
    const first = item(text);
    const others = first && after(',', commaList(item), first[1]);
    return first && others ? [[...first[0], ...others[0]], others[1]] : first;
  };
}

function numberUpTo(max: number): Parser<number> {
  return (text) => {
    const digits = /^\d+/.exec(text)?.[0];
    return digits === undefined || Number(digits) > max
      ? undefined
      : [Number(digits), text.slice(digits.length)];
  };
}

function spanUpTo(max: number): Parser<readonly Span[]> {
  const number = numberUpTo(max);
  return (text) => {
    const start = number(text);
    if (!start) return undefined;
    const end = after('..', number, start[1]);
    const [from] = start;
    const [to, rest] = end ?? start;
    if (from > to) return undefined;
    if (!rest.startsWith('/')) return [[{ from, to, every: 1 }], rest];
    const step = after('/', number, rest);
    return step && [[{ from, to: end ? to : max, every: step[0] }], step[1]];
  };
}

/**
 * Creates a parser for a component with values from `first` to `max`. An asterisk cannot be part of a list, and its
 * step cannot be 0.
 */
function field(first: number, max: number): Parser<Field> {
  return (text) => {
    if (!text.startsWith('*')) return commaList(spanUpTo(max))(text);
    if (!text.startsWith('*/')) return ['any', text.slice(1)];
    const step = after('*/', numberUpTo(max), text);
    if (!step) return undefined;
    return step[0] > 0 ? [[{ from: first, to: max, every: step[0] }], step[1]] : ['any', text.slice(1)];
  };
}

function leadingWord(text: string): string {
  return /^[a-z]*/i.exec(text)?.[0] ?? '';
}

function weekday(text: string): Parsed<number> {
  const word = leadingWord(text).toLowerCase();
  const day = DAYS.findIndex((name) => word === name || word === name.slice(0, 3));
  return day < 0 ? undefined : [day, text.slice(word.length)];
}

/** Parses a weekday or a range of weekdays, which may wrap round the end of the week. */
function weekdayRange(text: string): Parsed<readonly Span[]> {
  const start = weekday(text);
  if (!start) return undefined;
  const [from] = start;
  const [to, rest] = after('..', weekday, start[1]) ?? start;
  const span = (first: number, last: number) => ({ from: first, to: last, every: 1 });
  return [from <= to ? [span(from, to)] : [span(from, 6), span(0, to)], rest];
}

function monthAndDay(text: string): Parsed<Pick<CalendarEvent, 'months' | 'days'>> {
  const months = field(1, 12)(text);
  const days = months && after('-', field(1, 31), months[1]);
  return months && days && [{ months: months[0], days: days[0] }, days[1]];
}

function date(text: string): Parsed<Pick<CalendarEvent, 'years' | 'months' | 'days'>> {
  const years = field(0, LAST_YEAR)(text);
  const inYears = years && after('-', monthAndDay, years[1]);
  if (years && inYears) return [{ years: years[0], ...inYears[0] }, inYears[1]];
  const yearly = monthAndDay(text);
  return yearly && [{ years: 'any', ...yearly[0] }, yearly[1]];
}

/** Parses the time of day. A value that is not a valid hour is read as minutes: `25:00` means 25 past every hour. */
function time(text: string): Parsed<Pick<CalendarEvent, 'hours' | 'minutes' | 'seconds'>> {
  const hours = field(0, 23)(text);
  const hasHours = hours?.[1].startsWith(':') === true;
  const minutes = field(0, 59)(hasHours ? hours[1].slice(1) : text);
  if (!minutes) return undefined;
  const [seconds, rest] = after(':', field(0, 59), minutes[1]) ?? [ZERO, minutes[1]];
  return [{ hours: hasHours ? hours[0] : 'any', minutes: minutes[0], seconds }, rest];
}

function problemAt(rest: string, reason: string): CalendarProblem {
  return { problem: `unable to parse calendar event at '${rest}' - ${reason}` };
}

export function parseCalendarEvent(typed: string): CalendarEvent | CalendarProblem {
  const trimmed = typed.trim();
  if (trimmed === '') return { problem: 'unable to parse calendar event - event is empty' };
  const local = trimmed.replace(/ *UTC$/, '');
  const text = KEYWORDS.get(local) ?? local;
  const weekdays = commaList(weekdayRange)(text);
  if (!weekdays && leadingWord(text) !== '') return problemAt(leadingWord(text), 'Context("weekday")');
  const afterWeekdays = (weekdays?.[1] ?? text).trimStart();
  const days = date(afterWeekdays);
  const afterDate = (days?.[1] ?? afterWeekdays).trimStart();
  const times = time(afterDate);
  if (!weekdays && !days && !times) return problemAt(text, 'Context("date or time specification")');
  const rest = times?.[1] ?? afterDate;
  if (rest !== '') return problemAt(rest, 'Nom(Eof)');
  return {
    weekdays: weekdays?.[0] ?? 'any',
    ...(days?.[0] ?? { years: 'any', months: 'any', days: 'any' }),
    ...(times?.[0] ?? { hours: ZERO, minutes: ZERO, seconds: ZERO }),
    isUtc: local !== trimmed,
  };
}
