/** The texts for results, shared by the table, the details and the CSV file. */
import de from '#content/i18n/results.de.json' with { type: 'json' };
import en from '#content/i18n/results.en.json' with { type: 'json' };
import type { AssignedTask } from '#course/assignment/assignment.ts';
import type { TaskVerdict } from '#course/assignment/grade/material.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import {
  CORRECTION_KINDS,
  HELP_KINDS,
  type Help,
  type HelpKind,
  helpVerdict,
} from '#course/progress/help.ts';
import { type Lang, LOCALES } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type ResultsTexts = Texts<keyof typeof en>;

export const resultsTexts = (lang: Lang) => textsFor(lang, { de, en });

export const isQuestionTask = ({ kind }: AssignedTask) => kind === 'quiz' || kind === 'exam';

/** Returns a task's title, numbered so that tasks with the same title can be told apart. */
export function taskTitle(tasks: readonly AssignedTask[], task: AssignedTask): string {
  return `${tasks.indexOf(task) + 1}. ${plainText(task.title)}`;
}

export function timeText(lang: Lang, atMs: number): string {
  return new Date(atMs).toLocaleString(LOCALES[lang], { dateStyle: 'medium', timeStyle: 'medium' });
}

export function helpText(text: ResultsTexts, help: Help): string {
  const verdict = helpVerdict(help);
  const list = (kinds: readonly HelpKind[]) =>
    kinds.flatMap((kind) => (help[kind] ? text(`help.${kind}`, { count: help[kind] }) : [])).join(', ');
  const taken = verdict === 'helped' ? list(HELP_KINDS) : text(`help.${verdict}`);
  const corrections = list(CORRECTION_KINDS);
  return corrections ? text('help.besides', { taken, corrections }) : taken;
}

function causeText(text: ResultsTexts, { isCauseRight, namedCause }: TaskVerdict): string | undefined {
  if (isCauseRight === undefined) return namedCause === '' ? text('cause.none') : undefined;
  return text(isCauseRight ? 'cause.right' : 'cause.wrong');
}

/**
 * Returns the sentences that explain a task's verdict, such as warnings and whether the learner named the right
 * cause. Individual goals and harmful actions are listed elsewhere.
 */
export function noteTexts(text: ResultsTexts, verdict: TaskVerdict): readonly string[] {
  const { result, warnings = [], note } = verdict;
  return [
    result === 'harmed' || result === 'patched' ? text(`result.${result}`) : undefined,
    ...warnings.map((warning) =>
      'text' in warning
        ? text('warning', { text: plainText(warning.text) })
        : text('warning.host', { ...warning }),
    ),
    causeText(text, verdict),
    note && text(`note.${note.reason}`, 'position' in note ? { number: note.position + 1 } : note),
  ].filter((sentence) => sentence !== undefined);
}
