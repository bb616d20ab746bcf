/**
 * Returns the texts of the learner's assignment page. The trainer's assignment editor also uses its task names and
 * dialog labels.
 */
import de from '#content/i18n/assignment.de.json' with { type: 'json' };
import en from '#content/i18n/assignment.en.json' with { type: 'json' };
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { type Lang, LOCALES } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const assignmentTexts = (lang: Lang) => textsFor(lang, { de, en });

export function timeText(atMs: number, lang: Lang): string {
  return new Date(atMs).toLocaleString(LOCALES[lang], { dateStyle: 'medium', timeStyle: 'short' });
}

/** Summarises a task in one line, such as "Quiz · 10 questions · 10 min". */
export function taskSummaryText(lang: Lang, task: AssignedTask): string {
  const text = assignmentTexts(lang);
  return [
    text(`kind.${task.kind}`),
    'questions' in task && task.questions.length > 1 && text('questions', { count: task.questions.length }),
    task.minutes && text('minutes', { minutes: task.minutes }),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Formats the number of tasks and their total time, such as "3 tasks · about 45 min". */
export function totalText(lang: Lang, tasks: readonly AssignedTask[]): string {
  const text = assignmentTexts(lang);
  const count = text.plural('tasks', tasks.length);
  const minutes = tasks.reduce((sum, task) => sum + (task.minutes ?? 0), 0);
  return minutes > 0 ? `${count} · ${text('aboutMinutes', { minutes })}` : count;
}
