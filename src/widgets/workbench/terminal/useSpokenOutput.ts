/** Announces a session's new output, a program's question and the status line as one text, in both terminals. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import { announce } from '../../ui/announce/announce.ts';
import { isPerceivable } from '../../ui/announce/announced.ts';
import { isPasswordFocused } from './PasswordField.tsx';
import { type SpokenState, spokenOutput } from './question.ts';
import type { TerminalText } from './texts.ts';

interface Options extends SpokenState {
  readonly text: Texts<TerminalText>;
  /** Output from before a change of this number has been replaced, for example by Undo. */
  readonly generation: number;
  /** Whether a demo operates the terminal. Its captions say what happens, and leave no time for the output. */
  readonly isScripted: boolean | undefined;
}

/** Returns the ref for the terminal's panel. */
export function useSpokenOutput(now: Options): RefObject<HTMLDivElement> {
  const { text, view, status, generation, isScripted } = now;
  const panel = useRef<HTMLDivElement>(null);
  const heard = useRef(now);
  useLayoutEffect(() => {
    const before = heard.current;
    const hasTyped = view.lastExit !== undefined && panel.current?.matches(':focus-within');
    // The login banner and a restored transcript are no news, but a command typed during loading is.
    const wasLoading =
      before.view !== view && before.view.lines.length === 0 && before.view.lastExit === undefined;
    const isReplaced = wasLoading ? !hasTyped : generation !== before.generation;
    if (isScripted || before.isScripted || isReplaced) heard.current = now;
    else if (view.host !== before.view.host || view.lines.length < before.view.lines.length)
      heard.current = { ...now, status: before.status };
    if (isScripted || before === now) return;
    announce(heard, () => {
      // A password field that has just taken the focus is announced by its name, which is the question.
      const spoken = spokenOutput(text, heard.current, now, isPasswordFocused());
      if (heard.current.isScripted) return '';
      heard.current = now;
      return spoken && isPerceivable(panel.current) ? spoken : '';
    });
  }, [view, status, generation, isScripted]);
  return panel;
}
