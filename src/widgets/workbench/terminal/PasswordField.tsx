/**
 * An invisible password field that takes the full terminal's focus while a program asks for a password. The input of
 * xterm.js is a text area, in which screen readers speak each key and some typed characters remain readable.
 */
import type { RefObject } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { InputField } from './InputField.tsx';
import type { SessionView } from './session-view.ts';
import type { TerminalController } from './terminal-controller.ts';

interface Props {
  readonly name: string;
  readonly terminals: TerminalController;
  readonly view: SessionView;
  /** The element that holds xterm.js. */
  readonly container: RefObject<HTMLElement>;
}

export function isPasswordFocused(): boolean {
  return document.activeElement?.matches('.term-password input') ?? false;
}

export function PasswordField({ name, terminals, view, container }: Props) {
  const id = useId();
  const label = useRef<HTMLLabelElement>(null);
  useLayoutEffect(() => {
    const terminal = container.current;
    const field = label.current?.querySelector('input');
    if (!terminal || !field) return undefined;
    const takeFocus = () => field.focus({ preventScroll: true });
    terminal.addEventListener('focusin', takeFocus);
    if (terminal.contains(document.activeElement)) takeFocus();
    return () => {
      terminal.removeEventListener('focusin', takeFocus);
      if (document.activeElement === field)
        terminal.querySelector('textarea')?.focus({ preventScroll: true });
    };
  }, [container]);
  return (
    <label class="term-password sr-only" for={id} ref={label}>
      {name}
      <InputField id={id} terminals={terminals} view={view} />
    </label>
  );
}
