/** A row of on-screen buttons for the terminal keys that a phone's keyboard lacks: Tab, Ctrl-C, up, down and `|`. */

import type { Texts } from '#i18n/texts.ts';
import type { Key } from '#shell/lineeditor/key.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { TerminalText } from './texts.ts';

const unmodifiedKey = (name: string): Key => ({ name, ctrl: false, alt: false });

const KEYS = [
  ['keyTab', 'keyTabLabel', unmodifiedKey('Tab')],
  ['keyInterrupt', 'keyInterruptLabel', { name: 'c', ctrl: true, alt: false }],
  ['keyUp', 'keyUpLabel', unmodifiedKey('ArrowUp')],
  ['keyDown', 'keyDownLabel', unmodifiedKey('ArrowDown')],
] as const;

/** Keeps the focus in the field, so that a phone's keyboard stays open. */
const keepFocus = (event: Event) => event.preventDefault();

interface Props {
  readonly text: Texts<TerminalText>;
  readonly press: (key: Key) => void;
  readonly insert: (text: string) => void;
}

export function KeyRow({ text, press, insert }: Props) {
  const button = (caption: TerminalText, label: TerminalText, onClick: () => void) => (
    <Button
      key={caption}
      aria-label={text(label)}
      onPointerDown={keepFocus}
      onMouseDown={keepFocus}
      onClick={onClick}
    >
      {text(caption)}
    </Button>
  );
  return (
    <fieldset class="term-keys" aria-label={text('keys')}>
      {KEYS.map(([caption, label, key]) => button(caption, label, () => press(key)))}
      {button('keyPipe', 'keyPipeLabel', () => insert('|'))}
    </fieldset>
  );
}
