import { exact, formatNumber } from '#availability/notation/format-number.ts';
import type { Lang } from '#i18n/language.ts';
import type { Answer } from './grade.ts';
import type { LocalQuestion } from './local-question.ts';

/** Builds a correct answer to the question, in the form in which a learner would give it. */
export function rightAnswer(question: LocalQuestion, lang: Lang): Answer {
  switch (question.type) {
    case 'numeric':
      return { kind: 'number', typed: formatNumber(question.value, lang, exact) };
    case 'order':
      return { kind: 'order', order: question.items.map((_, at) => at) };
    case 'match':
      return { kind: 'match', rights: question.pairs.map((_, at) => at) };
    default:
      return { kind: 'choice', chosen: question.options.flatMap(({ right }, at) => (right ? [at] : [])) };
  }
}
