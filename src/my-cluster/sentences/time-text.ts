import { durationText } from '#i18n/duration.ts';
import type { ClusterTexts } from './texts.ts';

const HOUR_S = 3600;
const DAY_S = 86_400;

/** Formats a duration, such as `45 s`, `2 min 21 s`, `24 h` or, to the nearest hour, `3 days 5 h`. */
export function timeText(text: ClusterTexts, exactSeconds: number): string {
  const seconds = Math.round(exactSeconds);
  if (seconds < 2 * DAY_S) return durationText(seconds);
  const rounded = Math.round(seconds / HOUR_S) * HOUR_S;
  const days = text('effect.days', { count: Math.floor(rounded / DAY_S) });
  return rounded % DAY_S === 0 ? days : `${days} ${durationText(rounded % DAY_S)}`;
}

/** Formats the range from the shortest to the longest duration, or a single duration if both read the same. */
export function timeRangeText(text: ClusterTexts, seconds: readonly number[]): string {
  const ends = [seconds.reduce((a, b) => Math.min(a, b)), seconds.reduce((a, b) => Math.max(a, b))];
  return [...new Set(ends.map((end) => timeText(text, end)))].join('\u2009–\u2009');
}
