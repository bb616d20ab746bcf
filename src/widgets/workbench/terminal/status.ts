/** The status line under a terminal: what it is waiting for, or how the last command ended. */
import type { Texts } from '#i18n/texts.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import type { SessionView } from './session-view.ts';
import type { Hint } from './terminal-controller.ts';
import type { TerminalText } from './texts.ts';

const CANDIDATES_MAX = 30;

/** The inputs to the status line. */
export interface TerminalStatusInput {
  readonly view: SessionView;
  readonly status: ClusterScene['status']['value'];
  readonly isPaused: boolean;
  /** A line that waits for the download of a program. */
  readonly pending?: string;
  readonly hint: Hint | undefined;
}

function hintText(text: Texts<TerminalText>, hint: Hint): string {
  if (hint.kind === 'paste') return text(`paste.${hint.problem}`, { found: hint.found });
  if (hint.kind === 'search') return text('search', { query: hint.query });
  if (hint.kind !== 'candidates') return text(`insert.${hint.kind}`, { line: hint.line });
  const list = hint.words.slice(0, CANDIDATES_MAX).join('  ');
  return text('candidates', { list: hint.words.length > CANDIDATES_MAX ? `${list} …` : list });
}

/** Returns the text of the status line. */
export function statusOf(text: Texts<TerminalText>, situation: TerminalStatusInput): string {
  const { view, status, isPaused, hint } = situation;
  if (status === 'asleep' || status === 'loading') return text('loading');
  if (situation.pending !== undefined) return text('loadingProgram', { line: situation.pending });
  if (hint) return hintText(text, hint);
  switch (view.mode) {
    case 'busy':
      return text(isPaused ? 'waitingClock' : 'busy');
    case 'keys':
      return view.editor?.message || text('editing');
    case 'closed':
      return text('off', { host: view.host });
    case 'question':
    case 'secret':
      return text(view.mode === 'secret' ? 'secretAsked' : 'asked');
    case 'prompt':
      return view.lastExit === undefined ? text('ready') : text('ended', { code: view.lastExit });
  }
}
