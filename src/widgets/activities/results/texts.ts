/** The words for results, shared by the table, the details and the CSV file. */
import de from '../../../../content/i18n/results.de.json' with { type: 'json' };
import en from '../../../../content/i18n/results.en.json' with { type: 'json' };
import { LOCALES } from '../../../availability/notation/language.ts';
import type { AssignedTask } from '../../../course/assignment/assignment.ts';
import { plainText } from '../../../course/assignment/plain-text.ts';
import type { TaskResult } from '../../../course/assignment/result.ts';
import { HELP_KINDS, type Help, helpVerdict } from '../../../course/exercise/help.ts';
import { type Lang, type Texts, textsFor } from '../../ui/frame/texts.ts';

export type ResultsTexts = Texts<keyof typeof en>;

export function resultsTexts(lang: Lang): ResultsTexts {
  return textsFor(lang, { de, en });
}

export const isQuestions = ({ kind }: AssignedTask) => kind === 'quiz' || kind === 'exam';

/** The number tells tasks with the same title apart. */
export function taskTitle(tasks: readonly AssignedTask[], task: AssignedTask): string {
  return `${tasks.indexOf(task) + 1}. ${plainText(task.title)}`;
}

export function timeText(lang: Lang, atMs: number): string {
  return new Date(atMs).toLocaleString(LOCALES[lang], { dateStyle: 'medium', timeStyle: 'medium' });
}

export function helpText(text: ResultsTexts, help: Help): string {
  const verdict = helpVerdict(help);
  if (verdict !== 'helped') return text(`help.${verdict}`);
  return HELP_KINDS.flatMap((kind) => (help[kind] ? text(`help.${kind}`, { count: help[kind] }) : [])).join(
    ', ',
  );
}

/** What else the trainer should know about a result. */
export function noteTexts(text: ResultsTexts, { note, isCauseRight }: TaskResult): readonly string[] {
  const cause = isCauseRight === undefined ? [] : [text(isCauseRight ? 'cause.right' : 'cause.wrong')];
  if (!note) return cause;
  return [...cause, text(`note.${note.reason}`, 'position' in note ? { number: note.position + 1 } : note)];
}
