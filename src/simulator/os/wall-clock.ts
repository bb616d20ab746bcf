/** Converts virtual time to a host's local date and time, and formats it. */
import { memoize } from '../kernel/memoize.ts';
import type { OsWorld } from './types.ts';

export interface WallTime {
  readonly year: number;
  /** The month, from 1 to 12. */
  readonly month: number;
  readonly day: number;
  /** The abbreviated weekday, such as `Sun`. */
  readonly weekday: string;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  /** The zone's abbreviation, such as `CET`, or its offset, such as `+03`, if it has none. */
  readonly zone: string;
  /** Minutes east of UTC. */
  readonly offsetMinutes: number;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const WEEKDAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const MINUTE_MS = 60_000;
const QUARTER_MS = 15 * MINUTE_MS;

/**
 * The time zone of every scenario's hosts. Its offset is calculated without `Intl`, because a page's first `Intl`
 * object is slow to create.
 */
export const DEFAULT_TIMEZONE = 'Europe/Berlin';
/**
 * The first year in which summer time in the default zone ran from the last Sunday in March to the last Sunday in
 * October.
 */
const EU_RULE_YEAR = 1996;

/** Spans below this length are shown with tenths of a second. */
const EXACT_SPAN_MS = 10_000;

/** The time between two instants as the difference of their clock times, which show whole seconds. */
export function clockSpanMs(fromMs: number, untilMs: number): number {
  if (untilMs - fromMs < EXACT_SPAN_MS) return untilMs - fromMs;
  return (Math.floor(untilMs / 1000) - Math.floor(fromMs / 1000)) * 1000;
}

const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(timezone: string): Intl.DateTimeFormat {
  const known = formats.get(timezone);
  if (known) return known;
  const format = new Intl.DateTimeFormat('en-GB', {
    timeZone: timezone,
    weekday: 'short',
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZoneName: 'short',
  });
  formats.set(timezone, format);
  return format;
}

export function isTimezone(name: string): boolean {
  if (name === DEFAULT_TIMEZONE) return true;
  try {
    formatOf(name);
    return /^[A-Z]/.test(name);
  } catch {
    return false;
  }
}

export function twoDigits(value: number): string {
  return String(value).padStart(2, '0');
}

/** Formats a UTC offset: `+0100`. */
export function offsetText(minutes: number, separator = ''): string {
  const size = Math.abs(minutes);
  return `${minutes < 0 ? '-' : '+'}${twoDigits(Math.floor(size / 60))}${separator}${twoDigits(size % 60)}`;
}

/** A zone's UTC offset and abbreviation at a given time. */
interface ZoneTime {
  readonly offsetMs: number;
  readonly name: string;
}

/** 01:00 UTC on the last Sunday of a month with 31 days. `month` counts from 1. */
function clockChangeMs(year: number, month: number): number {
  const weekdayOf31st = new Date(Date.UTC(year, month - 1, 31)).getUTCDay();
  return Date.UTC(year, month - 1, 31 - weekdayOf31st, 1);
}

function readZone(epochMs: number, timezone: string): ZoneTime {
  const year = new Date(epochMs).getUTCFullYear();
  if (timezone === DEFAULT_TIMEZONE && year >= EU_RULE_YEAR) {
    const isSummer = epochMs >= clockChangeMs(year, 3) && epochMs < clockChangeMs(year, 10);
    return isSummer ? { offsetMs: 120 * MINUTE_MS, name: 'CEST' } : { offsetMs: 60 * MINUTE_MS, name: 'CET' };
  }
  const parts = new Map(
    formatOf(timezone)
      .formatToParts(epochMs)
      .map((part) => [part.type, part.value]),
  );
  const number = (type: Intl.DateTimeFormatPartTypes) => Number(parts.get(type) ?? '0');
  const asUtc = Date.UTC(
    number('year'),
    number('month') - 1,
    number('day'),
    number('hour'),
    number('minute'),
    number('second'),
  );
  return { offsetMs: asUtc - epochMs, name: parts.get('timeZoneName') ?? 'UTC' };
}

/**
 * Caches zone lookups per quarter of an hour, since clocks change only on those boundaries. The key is
 * `QUARTER ZONE`.
 */
const zoneForQuarter = memoize((quarter): ZoneTime => {
  const at = quarter.indexOf(' ');
  return readZone(Number(quarter.slice(0, at)) * QUARTER_MS, quarter.slice(at + 1));
});

/** Converts milliseconds since 1970 to calendar fields in a time zone. */
export function toWallTime(epochMs: number, timezone: string): WallTime {
  const { offsetMs, name } = zoneForQuarter(`${Math.floor(epochMs / QUARTER_MS)} ${timezone}`);
  const shown = new Date(epochMs + offsetMs);
  const offsetMinutes = Math.round(offsetMs / MINUTE_MS);
  const zone = /^(GMT|UTC)[+-]/.test(name) ? offsetText(offsetMinutes).replace(/00$/, '') : name;
  return {
    year: shown.getUTCFullYear(),
    month: shown.getUTCMonth() + 1,
    day: shown.getUTCDate(),
    hour: shown.getUTCHours(),
    minute: shown.getUTCMinutes(),
    second: shown.getUTCSeconds(),
    weekday: WEEKDAYS[shown.getUTCDay()] ?? '',
    zone: zone === 'GMT' ? 'UTC' : zone,
    offsetMinutes,
  };
}

export function timezoneOf(world: OsWorld, host: string): string {
  const timezone = world.os[host]?.timezone ?? 'UTC';
  return isTimezone(timezone) ? timezone : 'UTC';
}

/** Converts virtual time to milliseconds since 1970. */
export function epochMsOf(world: OsWorld, atMs: number): number {
  return world.kernel.startEpochMs + atMs;
}

/** Converts virtual time to seconds since 1970. */
export function epochSecondsOf(world: OsWorld, atMs: number): number {
  return Math.floor(epochMsOf(world, atMs) / 1000);
}

/** Converts virtual time to a host's local time. */
export function wallTime(world: OsWorld, host: string, atMs: number): WallTime {
  return toWallTime(epochMsOf(world, atMs), timezoneOf(world, host));
}

/** Formats the date: `2026-11-22`. */
export function dateText(time: WallTime): string {
  return `${time.year}-${twoDigits(time.month)}-${twoDigits(time.day)}`;
}

/** Formats the time of day: `07:00:12`. */
export function clockText(time: WallTime): string {
  return `${twoDigits(time.hour)}:${twoDigits(time.minute)}:${twoDigits(time.second)}`;
}

/** systemd's timestamp format: `Sun 2026-11-22 07:00:12 CET`. */
export function systemdTimestamp(time: WallTime): string {
  return `${time.weekday} ${dateText(time)} ${clockText(time)} ${time.zone}`;
}

/** The timestamp of a log line: `Nov 22 07:00:12`. */
export function logStamp(time: WallTime): string {
  return `${MONTHS[time.month - 1] ?? ''} ${twoDigits(time.day)} ${clockText(time)}`;
}

/** Formats a time as asctime does: `Sun Nov 22 07:00:12 2026`. */
export function asctimeText(time: WallTime): string {
  const day = String(time.day).padStart(2, ' ');
  return `${time.weekday} ${MONTHS[time.month - 1] ?? ''} ${day} ${clockText(time)} ${time.year}`;
}
