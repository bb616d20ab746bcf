/** Feedback on a wrong answer that does not give the right one away. */
import type { Answer, SettledGrade } from '../../../course/quiz/grade.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Texts } from '../../../i18n/texts.ts';
import type { LabText } from './texts.ts';

/** Returns the likely misconception, or how much of the answer is right. */
export function wrongAnswerFeedback(
  question: LocalQuestion,
  answer: Answer,
  { notes, why }: SettledGrade,
  text: Texts<LabText>,
): string {
  if (question.type === 'numeric') return why;
  if (question.type === 'order' || question.type === 'match')
    return text('partly', { right: notes.filter(({ isRight }) => isRight).length, parts: notes.length });
  const chosen = answer.kind === 'choice' ? answer.chosen : [];
  const wrong = question.options.filter(({ right }, at) => !right && chosen.includes(at));
  return wrong.length > 0 ? wrong.map((option) => option.why).join(' ') : text('incomplete');
}
