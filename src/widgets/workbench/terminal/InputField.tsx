/** The HTML input field of a terminal. It edits the session's current line and sends the shell's keys to it. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { isShellKey, keyOf } from './keys.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalController } from './terminal-controller.ts';

interface Props {
  readonly id: string;
  readonly describedBy?: string;
  readonly terminals: TerminalController;
  readonly view: SessionView;
}

export function InputField({ id, describedBy, terminals, view: { host, mode } }: Props) {
  const field = useRef<HTMLInputElement>(null);
  const { text: typed, cursor } = terminals.line(host);

  useLayoutEffect(() => {
    const textBeforeHydration = field.current?.value ?? '';
    // Lines that the user entered before this script had loaded; see `site/client/early-input.ts`.
    const row = field.current?.parentElement;
    const lines = row?.dataset.earlyLines;
    delete row?.dataset.earlyLines;
    if (lines) terminals.paste(host, lines);
    if (textBeforeHydration !== '' && terminals.line(host).text === '')
      terminals.setLine(host, textBeforeHydration, textBeforeHydration.length);
  }, [terminals, host]);

  useLayoutEffect(() => {
    if (document.activeElement === field.current) field.current?.setSelectionRange(cursor, cursor);
  }, [typed, cursor]);

  const onKeyDown = (event: KeyboardEvent) => {
    const target = field.current;
    if (!target) return;
    const state = {
      hasSelection: target.selectionStart !== target.selectionEnd || String(getSelection()) !== '',
      isLeaving: terminals.isLeaving.peek(),
      isSearching: terminals.isSearching(host),
    };
    if (!isShellKey(event, state)) return;
    event.preventDefault();
    terminals.syncLine(host, target.value, target.selectionStart ?? target.value.length);
    terminals.press(host, keyOf(event));
  };

  return (
    <input
      id={id}
      ref={field}
      type={mode === 'secret' ? 'password' : 'text'}
      value={typed}
      aria-describedby={describedBy}
      autocomplete="off"
      autocapitalize="off"
      autoCorrect="off"
      spellcheck={false}
      enterkeyhint="go"
      onKeyDown={onKeyDown}
      onBeforeInput={({ currentTarget }) => {
        // Notify a running demo, which removes its half-typed command when the user starts to type.
        const before = terminals.line(host).text;
        terminals.onUserInput?.();
        if (terminals.line(host).text !== before) currentTarget.value = terminals.line(host).text;
      }}
      onBlur={() => terminals.cancelLeaving()}
      onInput={(event) => {
        const { value, selectionStart } = event.currentTarget;
        terminals.setLine(host, value, selectionStart ?? value.length);
      }}
      onPaste={(event) => {
        const pasted = event.clipboardData?.getData('text') ?? '';
        const { value, selectionStart, selectionEnd } = event.currentTarget;
        const before = value.slice(0, selectionStart ?? value.length);
        event.preventDefault();
        terminals.syncLine(host, before + value.slice(selectionEnd ?? value.length), before.length);
        terminals.paste(host, pasted);
      }}
    />
  );
}
