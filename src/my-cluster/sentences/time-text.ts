import { durationText } from '../../i18n/duration.ts';
import type { ClusterTexts } from './texts.ts';

const DAY_S = 86_400;

/** Formats a duration, such as `45 s`, `2 min 21 s`, `24 h` or `120 days`. */
export function timeText(text: ClusterTexts, exactSeconds: number): string {
  const seconds = Math.round(exactSeconds);
  if (seconds >= 2 * DAY_S) return text('effect.days', { count: Math.ceil(seconds / DAY_S) });
  return durationText(seconds);
}

/** Formats the range from the shortest to the longest duration, or a single duration if both read the same. */
export function timeRangeText(text: ClusterTexts, seconds: readonly number[]): string {
  const ends = [seconds.reduce((a, b) => Math.min(a, b)), seconds.reduce((a, b) => Math.max(a, b))];
  return [...new Set(ends.map((end) => timeText(text, end)))].join('\u2009–\u2009');
}
