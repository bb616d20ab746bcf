/**
 * Returns the options and the answer of the calculator's prediction question: which saves more downtime, twice the
 * MTBF or half the MTTR? `opening` is the calculator's initial settings.
 */
import { useMemo } from 'preact/hooks';
import { formatHours } from '../../../../availability/notation/duration.ts';
import type { CalculatorSettings } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { GuessProps } from '../../../ui/frame/Guess.tsx';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { type CalculatorState, inputKey } from './comparison.ts';
import { ANSWERS, baselineOf, compareOffers } from './guess.ts';
import { calculatorTexts } from './texts.ts';

export function useGuess(
  lang: Lang,
  opening: CalculatorSettings,
  { settings, round }: LinkedSettings<CalculatorState>,
): GuessProps {
  const text = calculatorTexts(lang);
  const seen = useMemo(() => new Set<string>(), [round]);
  seen.add(inputKey(settings));
  const start = baselineOf(opening, settings);
  const verdict = start && compareOffers(start, seen);
  const figures = Object.entries(verdict?.hours ?? {}).map(([key, hours]) => [key, formatHours(hours, lang)]);
  return {
    options: Object.fromEntries(ANSWERS.map((answer) => [answer, text(`guess.${answer}`)])),
    outcome: verdict?.answer,
    reason: verdict ? text('guess.reason', Object.fromEntries(figures)) : text('guess.rule'),
  };
}
