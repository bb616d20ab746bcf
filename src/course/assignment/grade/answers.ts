/** Grades the tasks that have no cluster: quizzes, exam draws and paper labs. */
import { scoreWritten } from '../../exam/blueprint.ts';
import { isQuizPassed } from '../../progress/progress.ts';
import { type Answer, isRightAnswer } from '../../quiz/grade.ts';
import type { LocalQuestion } from '../../quiz/local-question.ts';
import type { TaskWork } from '../hand-in.ts';
import type { GradedItem } from '../result.ts';
import type { MaterialOf, PaperStep, TaskVerdict } from './material.ts';

/**
 * Matches a number with its unit. Only such answers are quoted, because they are shown as Markdown, where other input
 * could become a link.
 */
const PLAIN_NUMBER = /^[\p{L}\d\s.,%/+-]{1,40}$/u;

function answerText(question: LocalQuestion, answer: Answer): string | undefined {
  if (answer.kind === 'number') return PLAIN_NUMBER.test(answer.typed) ? answer.typed : undefined;
  if (answer.kind !== 'choice' || !('options' in question)) return undefined;
  const chosen = question.options.filter((_, at) => answer.chosen.includes(at));
  return chosen.map(({ text }) => text).join(' · ');
}

function itemOf(id: string, question: LocalQuestion, { answers = {} }: TaskWork): GradedItem {
  const answer = answers[id]?.answer;
  const item = { id, text: question.question, isMet: isRightAnswer(question, answer) };
  if (!answer) return { ...item, isUnreached: true };
  const wrongAnswer = item.isMet ? undefined : answerText(question, answer);
  return wrongAnswer ? { ...item, wrongAnswer } : item;
}

function statusOf(items: readonly GradedItem[], isPassed: boolean): TaskVerdict['status'] {
  if (items.every(({ isUnreached }) => isUnreached)) return 'not-begun';
  return isPassed ? 'passed' : 'not-passed';
}

export function gradeQuizOrExam(
  { kind, questions, unknown }: MaterialOf<'quiz' | 'exam'>,
  work: TaskWork,
): TaskVerdict {
  const items = questions.map((question) => itemOf(question.id, question, work));
  const keys = items.map(({ id }) => id);
  const missed = items.filter(({ isMet }) => !isMet).map(({ id }) => id);
  const isPassed =
    kind === 'exam'
      ? scoreWritten(keys, missed).isPassed
      : isQuizPassed({ right: keys.length - missed.length, total: keys.length });
  const note = unknown > 0 ? ({ reason: 'unknown-questions', count: unknown } as const) : undefined;
  return { status: statusOf(items, isPassed), items, note };
}

/** Grades a paper lab, which consists only of questions. Every answer must be right. */
export function gradePaper(steps: readonly PaperStep[], work: TaskWork): TaskVerdict {
  const items = steps.flatMap(({ id, questions }) =>
    questions.map((question) => itemOf(`${id}/${question.id}`, question, work)),
  );
  const isPassed = items.every(({ isMet }) => isMet);
  return { status: statusOf(items, isPassed), items };
}
