/** Presents a program's output and its question, such as a confirmation or a password prompt, to screen readers. */
import type { Texts } from '#i18n/texts.ts';
import { asSentences } from '../../ui/announce/queue.ts';
import { splitPrompt } from './line-style.ts';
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

export interface SpokenState {
  readonly view: SessionView;
  /** The status line. */
  readonly status: string;
}

/** What has happened between two states, as one text. It ends with the open question or else with the status. */
export function spokenOutput(
  text: Texts<TerminalText>,
  before: SpokenState,
  after: SpokenState,
  isQuestionSpoken = false,
): string {
  const { lines, left, question } = newOutput(before.view, after.view);
  const hasEnded = lines.length > 0 && after.view.mode === 'prompt';
  const status = hasEnded || after.status !== before.status ? after.status : '';
  return asSentences([
    ...lines.map((line) => splitPrompt(line)?.command ?? line),
    left > 0 ? text('moreLines', { count: left }) : '',
    isQuestionSpoken ? '' : (question ?? status),
  ]);
}
