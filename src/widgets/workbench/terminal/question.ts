/** Presents a program's question, such as a confirmation or a password prompt, to screen readers. */
import type { Texts } from '../../../i18n/texts.ts';
import { newLines } from './new-lines.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalText } from './texts.ts';

/** The question that a program is waiting on. Undefined if there is none, or if the program reads without a prompt. */
export function questionOf({ mode, prompt }: SessionView): string | undefined {
  return (mode === 'question' || mode === 'secret') && prompt.trim() !== '' ? prompt : undefined;
}

/** The accessible name of the terminal's input field. */
export function fieldName(text: Texts<TerminalText>, view: SessionView): string {
  const { host, mode } = view;
  const withoutQuestion = mode === 'secret' ? 'secret' : mode === 'question' ? 'answer' : 'input';
  return questionOf(view)?.trim() ?? text(withoutQuestion, { host });
}

/**
 * Returns what is new in a view: the finished lines, as `newLines` limits them, and a question. The line of an answered
 * question yields only the answer.
 */
export function newOutput(
  before: SessionView,
  after: SessionView,
): ReturnType<typeof newLines> & { readonly question: string | undefined } {
  const earlier = questionOf(before);
  const at = before.lines.length;
  const answered = after.lines[at];
  const lines =
    earlier && answered?.startsWith(earlier)
      ? after.lines.with(at, answered.slice(earlier.length))
      : after.lines;
  const question = questionOf(after);
  const isStillOpen = question === earlier && after.lines.length === at;
  return { ...newLines(before.lines, lines), question: isStillOpen ? undefined : question };
}
