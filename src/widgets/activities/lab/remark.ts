/** What helps after a wrong answer without giving the right one away. */
import type { Answer, SettledGrade } from '../../../course/quiz/grade.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Texts } from '../../../i18n/texts.ts';
import type { LabText } from './texts.ts';

/** What is probably mixed up, or how much of it is right. */
export function remarkOn(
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
