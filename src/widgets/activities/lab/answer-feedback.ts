/** Feedback on a wrong answer that does not give the right one away. */
import type { Answer, SettledGrade } from '#course/quiz/grade.ts';
import { isTooHigh } from '#course/quiz/grade-number.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Lang } from '#i18n/language.ts';
import { labTexts } from './texts.ts';

/** Returns the likely misconception, or how much of the answer is right. */
export function wrongAnswerFeedback(
  question: LocalQuestion,
  answer: Answer,
  { notes, why }: SettledGrade,
  lang: Lang,
): string {
  const text = labTexts(lang);
  if (question.type === 'numeric') {
    const isHigh = answer.kind === 'number' && isTooHigh(answer.typed, question, lang);
    // An explanation with a figure in it may contain the answer.
    const method = /\d/.test(question.why) ? '' : question.why;
    return why || `${text(isHigh ? 'tooHigh' : 'tooLow')} ${method}`.trim();
  }
  if (question.type === 'order' || question.type === 'match')
    return text('partly', { right: notes.filter(({ isRight }) => isRight).length, parts: notes.length });
  const chosen = answer.kind === 'choice' ? answer.chosen : [];
  const wrong = question.options.filter(({ right }, at) => !right && chosen.includes(at));
  return wrong.length > 0 ? wrong.map((option) => option.why).join(' ') : text('incomplete');
}
