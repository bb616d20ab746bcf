/** Provides the options A to D for the talk's bet, in which the audience guesses a VM's downtime after a power cut. */
import type { Lang } from '#i18n/language.ts';
import { betTexts } from './texts.ts';

const RANGES = [
  { letter: 'A', belowMs: 30_000 },
  { letter: 'B', belowMs: 120_000 },
  { letter: 'C', belowMs: 600_000 },
  { letter: 'D', belowMs: Number.POSITIVE_INFINITY },
] as const;

/** The texts of the answers, and the letter of the one that contains this downtime. */
export function downtimeAnswers(downtimeMs: number, lang: Lang): { answers: string[]; right: string } {
  return {
    answers: RANGES.map(({ letter }) => betTexts(lang)(`range.${letter}`)),
    right: RANGES.find(({ belowMs }) => downtimeMs < belowMs)?.letter ?? 'D',
  };
}
