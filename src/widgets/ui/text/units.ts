/** Numbers with their units, in the notation of the page's language. */
import { formatNumber, significant } from '../../../availability/notation/format-number.ts';
import type { Lang } from '../../../i18n/language.ts';

export const withUnit = (lang: Lang, value: number, unit: string) =>
  `${formatNumber(value, lang, significant(3))}\u00a0${unit}`;

export const secondsText = (seconds: number) => `${Math.round(seconds)}\u00a0s`;

/** `45 s`, `5 min` or `5 min 20 s`. */
export function durationText(seconds: number): string {
  const whole = Math.round(seconds);
  if (whole < 60) return secondsText(whole);
  const minutes = `${Math.floor(whole / 60)}\u00a0min`;
  return whole % 60 === 0 ? minutes : `${minutes}\u00a0${secondsText(whole % 60)}`;
}
