/**
 * Parses timestamps into seconds on the node's wall clock. Time zones are ignored, because most outputs do not name
 * one.
 */
import type { Context } from './context.ts';
import type { Line } from './line.ts';
import type { Format } from './paste.ts';

/** How each month begins in English and German, the latter also as `Mrz`, Austrian `Jän`, or with a garbled umlaut. */
const MONTHS = 'j[^u]{1,2}n feb m\\S{0,2}r apr ma[iy] jun jul aug sep o[ck]t nov de[cz]'
  .split(' ')
  .map((start) => new RegExp(`^${start}`, 'i'));
const CLOCKS_MAX = 200;
const ISO = /\b(20\d\d)-([01]\d)-([0-3]\d)[_T ](\d\d):(\d\d):(\d\d)/;
const TIME = String.raw`(?<time>\d\d:\d\d:\d\d)(?: (?<half>[AP]M))?`;
const TIME_AND_YEAR = String.raw`${TIME}(?: \S+)? (?<year>20\d\d)\b`;
const DAY_AND_MONTH = String.raw`\b(?<day>\d\d?)\.? (?<month>[A-Z]\S{2,9})`;
const LAYOUTS = [
  // Mon Mar 2 09:00:12 CET 2026
  String.raw`\b(?<month>[A-Z]\S{2,3}) (?<day>\d\d?) ${TIME_AND_YEAR}`,
  // Mon 02 Mar 2026 09:00:12 AM CET
  String.raw`${DAY_AND_MONTH} (?<year>20\d\d),? ${TIME}`,
  // Mo 2. Mär 09:00:12 CET 2026
  `${DAY_AND_MONTH} ${TIME_AND_YEAR}`,
].map((layout) => new RegExp(layout));

export function localSeconds(text: string): number | undefined {
  const iso = ISO.exec(text)?.slice(1).map(Number);
  if (iso) {
    const [year = 0, month = 1, ...rest] = iso;
    return Date.UTC(year, month - 1, ...rest) / 1000;
  }
  const {
    year,
    month = '',
    day,
    time = '',
    half,
  } = LAYOUTS.map((layout) => layout.exec(text)).find(Boolean)?.groups ?? {};
  const monthIndex = MONTHS.findIndex((start) => start.test(month));
  if (monthIndex < 0) return undefined;
  const [shownHour = 0, minute, second] = time.split(':').map(Number);
  const hour = half ? (shownHour % 12) + (half === 'PM' ? 12 : 0) : shownHour;
  return Date.UTC(Number(year), monthIndex, Number(day), hour, minute, second) / 1000;
}

/** Records the node's current time if the output shows it. Of several HA timestamps, the newest is used. */
export function noteClock(
  { paste, host }: Context,
  format: Format | undefined,
  lines: readonly Line[],
): void {
  const clocks = lines.filter(
    ({ text }) => format === 'date' || /^(?:Date: |(?:master|lrm) (?!.*drift))/.test(text),
  );
  const seconds = clocks.reduce((newest, { text }) => Math.max(newest, localSeconds(text) ?? 0), 0);
  if (format && seconds > 0 && paste.clocks.length < CLOCKS_MAX)
    paste.clocks.push({ line: lines[0]?.number ?? 0, host, seconds });
}
