/** Creates and edits a draft answer to a quiz question, and formats the feedback on it. */

import { exact, formatNumber } from '#availability/notation/format-number.ts';
import type { Answer, Grade } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { shownOrder } from '#course/quiz/shuffle.ts';
import { type Lang, narrowNoBreakSpace, noBreakSpace } from '#i18n/language.ts';
import { unitQuestion } from '../../ui/controls/reading-note.ts';
import { quizTexts } from './texts.ts';

/** Returns an empty answer. The items of an ordering question start shuffled. */
export function blankAnswer(question: LocalQuestion, seed: number): Answer {
  switch (question.type) {
    case 'numeric':
      return { kind: 'number', typed: '' };
    case 'order':
      return { kind: 'order', order: shownOrder(question, seed) };
    case 'match':
      return { kind: 'match', rights: question.pairs.map(() => -1) };
    default:
      return { kind: 'choice', chosen: [] };
  }
}

/** Selects an option, or toggles it if several may be right. */
export function withOption(
  chosen: readonly number[],
  option: number,
  allowsMultipleAnswers: boolean,
): Answer {
  if (!allowsMultipleAnswers) return { kind: 'choice', chosen: [option] };
  const others = chosen.filter((one) => one !== option);
  return { kind: 'choice', chosen: others.length < chosen.length ? others : [...chosen, option] };
}

/** Moves an item to another index. A target outside the list changes nothing. */
export function withMove(order: readonly number[], from: number, to: number): Answer {
  const moved = [...order];
  if (to >= 0 && to < order.length) moved.splice(to, 0, ...moved.splice(from, 1));
  return { kind: 'order', order: moved };
}

/**
 * Pairs an item of a matching question's right column with one of its left column; −1 clears the pair. Other rows
 * keep their choice even if it is the same item, because the arrow keys step through drop-down entries that are in
 * use elsewhere.
 */
export function withPair(rights: readonly number[], left: number, right: number): Answer {
  return { kind: 'match', rights: rights.map((one, at) => (at === left ? right : one)) };
}

function withUnit(number: string, unit: string): string {
  if (unit === '') return number;
  return `${number}${unit === '%' ? narrowNoBreakSpace : noBreakSpace}${unit}`;
}

/** Formats the correct value with its unit for the language. */
export function valueText(value: number, unit: string, lang: Lang): string {
  return withUnit(formatNumber(value, lang, exact), unit);
}

/** Returns what the learner typed, with the question's unit if they typed a bare number. */
export function typedText(typed: string, unit: string): string {
  const text = typed.trim();
  return /^[-+\d.,\s]+$/.test(text) ? withUnit(text, unit) : text;
}

type Reason = Extract<Grade, { verdict: 'unclear' }>['reason'];

/** The messages for an answer that cannot be graded yet, for quizzes and for the questions in lessons. */
export function ungradableAnswerMessages(question: LocalQuestion, lang: Lang): Record<Reason, string> {
  const text = quizTexts(lang);
  const unit = question.type === 'numeric' ? question.unit : '';
  return {
    nothing: text(question.type === 'numeric' ? 'nothing.number' : 'nothing.choice'),
    incomplete: text('incomplete'),
    'not-a-number': text('notNumber'),
    'ambiguous-unit': unit && unitQuestion(lang, unit),
    'other-unit': unit === '' ? text('noUnit') : text('otherUnit', { unit }),
  };
}

/** Says why an answer cannot be graded yet; undefined if it can. */
export function ungradableMessage(
  question: LocalQuestion,
  graded: Grade | undefined,
  lang: Lang,
): string | undefined {
  return graded?.verdict === 'unclear' ? ungradableAnswerMessages(question, lang)[graded.reason] : undefined;
}
