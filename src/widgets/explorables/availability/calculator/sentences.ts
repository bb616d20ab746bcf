/** Builds the sentences that describe the availability calculator's task, result and assumptions. */
import { CLUSTER_CLASS, slideClasses } from '#availability/classes.ts';
import { formatDuration, formatHours, spellDuration } from '#availability/notation/duration.ts';
import { significant } from '#availability/notation/format-number.ts';
import { formatPercentExactly } from '#availability/notation/percent.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { COMMON_SHARE } from '#course/models/architecture/mean-times.ts';
import { advise } from '#course/models/calculator/advice.ts';
import {
  type CalculatorResult,
  type CalculatorSettings,
  type CalculatorView,
  calculate,
  countedHours,
} from '#course/models/calculator/model.ts';
import { shownAvailability, shownTime } from '#course/models/calculator/values.ts';
import { type Lang, sharedTexts } from '../../../authoring.ts';
import type { CalculatorState } from './comparison.ts';
import { type CalculatorPreset, calculatorPresets, exampleOf } from './settings.ts';
import { calculatorTexts } from './texts.ts';

export interface Summary {
  readonly availability: string;
  /** The downtime per year and per month. */
  readonly year: string;
  readonly month: string;
  readonly unavailability: number;
}

export function summarize(lang: Lang, settings: CalculatorSettings, view: CalculatorResult): Summary {
  const { unavailability } = view.value;
  return {
    availability: formatPercentExactly(shownAvailability(settings, unavailability), lang),
    year: formatHours(view.annualHours, lang),
    month: formatHours(unavailability * countedHours('month', settings), lang),
    unavailability,
  };
}

/** The result before the last input, if that has changed it. */
export function summarizeBefore(lang: Lang, state: CalculatorState): Summary | undefined {
  const { baseline } = state;
  const keepsGoal =
    state.sought !== 'availability' && baseline?.sought !== 'availability' && baseline?.goal === state.goal;
  if (!baseline || keepsGoal) return undefined;
  const view = calculate(baseline);
  return view.kind === 'result' ? summarize(lang, baseline, view) : undefined;
}

/**
 * Describes the MTBF and MTTR needed for the next availability class or the reader's own target. The times are in
 * Markdown bold.
 */
export function adviceText(lang: Lang, settings: CalculatorSettings, view: CalculatorResult): string {
  const text = calculatorTexts(lang);
  if (settings.sought !== 'availability') {
    const needed = text(`advice.${settings.sought}`, {
      ...summarize(lang, settings, view),
      found: spellDuration(shownTime(settings.sought, settings), lang),
      mtbf: spellDuration(shownTime('mtbf', settings), lang),
    });
    return view.slideClass?.id === 'high' ? `${needed} ${text('advice.noPromise')}` : needed;
  }
  const { target, isReached, mtbf, mttr } = advise(settings, view);
  const next = mtbf ? 'advice.next' : 'advice.nextByMttr';
  const budgetHours = (1 - CLUSTER_CLASS.availability) * countedHours('year', settings);
  const reached = hoursOf(settings.mttr) > budgetHours ? 'advice.onlyOnAverage' : 'advice.reached';
  return text(isReached ? reached : next, {
    budget: formatHours(budgetHours, lang),
    failover: spellDuration(calculatorPresets.failover.mttr, lang),
    name: text(`target.${target.id}`),
    goal: formatPercentExactly(target.availability, lang),
    mtbf: mtbf ? spellDuration(mtbf, lang) : '',
    mttr: spellDuration(mttr, lang),
  });
}

/** The task above the calculator. */
export function questionText(lang: Lang, preset: CalculatorPreset, settings: CalculatorSettings): string {
  const text = calculatorTexts(lang);
  if (preset === 'failover' && settings.sought === 'mtbf')
    return text('question.failover', { mttr: spellDuration(settings.mttr, lang) });
  return text(preset === 'conventions' ? 'question.conventions' : 'question');
}

/** Points out the slip in the talk's table, if the reader has entered the availability of that row. */
export function erratumText(lang: Lang, { sought, goal, service }: CalculatorSettings): string | undefined {
  const row = slideClasses.find(
    ({ availability, verdict }) => availability === goal && verdict === 'differs',
  );
  if (sought === 'availability' || service || !row) return undefined;
  const hours = (value: number): string => formatDuration({ value, unit: 'h' }, lang, significant(2));
  return calculatorTexts(lang)('erratum', {
    printed: hours(row.slideHoursPerYear),
    computed: hours(row.computedHoursPerYear),
  });
}

export function assumptionText(lang: Lang, state: CalculatorState): string {
  const { offer, baseline } = state;
  if (state.service) return calculatorTexts(lang)('assumes.service');
  if (offer && baseline)
    return calculatorTexts(lang)('assumes.offer', {
      mtbf: spellDuration(shownTime('mtbf', baseline), lang),
      mttr: spellDuration(shownTime('mttr', baseline), lang),
    });
  const example = exampleOf(state);
  return calculatorTexts(lang)(`assumes.${example ?? 'own'}`, {
    life: spellDuration(calculatorPresets.server.mtbf, lang),
    repair: spellDuration(calculatorPresets.server.mttr, lang),
    mttr: spellDuration(state.mttr, lang),
    failover: spellDuration(calculatorPresets.failover.mttr, lang),
    common: formatPercentExactly(COMMON_SHARE, lang),
  });
}

/** Summarises the whole result for screen readers. */
export function summaryText(lang: Lang, state: CalculatorState, view: CalculatorView): string {
  const text = calculatorTexts(lang);
  if (view.kind === 'impossible') return text('impossible');
  const before = summarizeBefore(lang, state);
  const comparison = before ? [text('happened.before', { ...before })] : [];
  const advice = adviceText(lang, state, view).replaceAll('**', '');
  const now = text('happened.now', {
    ...summarize(lang, state, view),
    mtbf: formatDuration(shownTime('mtbf', state), lang),
    mttr: formatDuration(shownTime('mttr', state), lang),
  });
  const reached = view.slideClass
    ? text('happened.class', { name: sharedTexts(lang)(`class.${view.slideClass.id}`) })
    : text('happened.noClass');
  return [now, reached, ...comparison, advice].join(' ');
}
