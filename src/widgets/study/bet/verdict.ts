/**
 * Describes how far the learner's guess of the two-node cluster's downtime or data loss was from the measurement, and
 * explains the measured value.
 */
import { type Duration, hoursOf } from '../../../availability/notation/time-unit.ts';
import { spanText } from '../../../i18n/duration.ts';
import type { Lang } from '../../../i18n/language.ts';
import type { GuessKind } from './model.ts';
import { betTexts } from './texts.ts';

export function guessFeedback(lang: Lang, kind: GuessKind, guess: Duration, measuredS: number): string {
  const text = betTexts(lang);
  const gapS = measuredS - Math.round(hoursOf(guess) * 3600);
  const side = gapS === 0 ? 'exact' : gapS > 0 ? 'more' : 'less';
  return `${text(`${kind}.${side}`, { time: spanText(Math.abs(gapS) * 1000, lang) })} ${text(`${kind}.why`)}`;
}
