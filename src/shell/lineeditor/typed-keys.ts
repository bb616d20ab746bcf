/** Converts between terminal input bytes and named keys. */
import type { Key } from './key.ts';

export type TerminalInput =
  { readonly kind: 'key'; readonly key: Key } | { readonly kind: 'text'; readonly text: string };

const ESC = '\u001b';
const plain = (name: string): Key => ({ name, ctrl: false, alt: false });

const CONTROL: Readonly<Record<string, string>> = {
  '\r': 'Enter',
  '\n': 'Enter',
  '\t': 'Tab',
  '\u007f': 'Backspace',
  '\b': 'Backspace',
  [ESC]: 'Escape',
};
const LETTERS: Readonly<Record<string, string>> = {
  A: 'ArrowUp',
  B: 'ArrowDown',
  C: 'ArrowRight',
  D: 'ArrowLeft',
  H: 'Home',
  F: 'End',
};
const NUMBERS: Readonly<Record<string, string>> = {
  '1': 'Home',
  '3': 'Delete',
  '4': 'End',
  '5': 'PageUp',
  '6': 'PageDown',
};
/** A cursor or editing key with its modifiers, an Alt combination, one control character, or plain text. */
const PART = new RegExp(
  `${ESC}(?:\\[|O)(\\d*)(?:;(\\d))?([A-Z~])|${ESC}(\\P{Cc})|(\\p{Cc})|(\\P{Cc}+)`,
  'gu',
);

function sequenceKey(number: string, modifier: string, final: string): Key | undefined {
  const name = final === '~' ? NUMBERS[number] : LETTERS[final];
  /** xterm encodes the modifiers as 1 plus a bit mask: 1 = Shift, 2 = Alt, 4 = Ctrl. */
  const held = Number(modifier || '1') - 1;
  return name === undefined ? undefined : { name, ctrl: (held & 4) !== 0, alt: (held & 2) !== 0 };
}

function controlKey(character: string): Key {
  const name = CONTROL[character];
  if (name !== undefined) return plain(name);
  const code = character.charCodeAt(0);
  // After the letters come `\\`, `]`, `^` and `_`, which have no lower-case form.
  return { name: String.fromCharCode(code + (code <= 26 ? 96 : 64)), ctrl: true, alt: false };
}

/** Splits xterm's input into keys and text. Unknown sequences are dropped. */
export function parseTerminalInput(data: string): readonly TerminalInput[] {
  const typed: TerminalInput[] = [];
  for (const [, number, modifier, final, alt, control, text] of data.matchAll(PART)) {
    if (text !== undefined) typed.push({ kind: 'text', text });
    else if (control !== undefined) typed.push({ kind: 'key', key: controlKey(control) });
    else if (alt !== undefined) {
      typed.push({ kind: 'key', key: { name: alt.toLowerCase(), ctrl: false, alt: true } });
    } else if (final !== undefined) {
      const key = sequenceKey(number ?? '', modifier ?? '', final);
      if (key) typed.push({ kind: 'key', key });
    }
  }
  return typed;
}

/** The bytes that a terminal sends for a key; empty if there are none. */
export function bytesOf({ name, ctrl, alt }: Key): string {
  if (ctrl) return /^[a-z]$/.test(name) ? String.fromCharCode(name.charCodeAt(0) - 96) : '';
  const letter = Object.keys(LETTERS).find((final) => LETTERS[final] === name);
  const character = Object.keys(CONTROL).find((control) => CONTROL[control] === name);
  const bytes =
    letter === undefined ? (character ?? ([...name].length === 1 ? name : '')) : `${ESC}[${letter}`;
  return alt && bytes !== '' ? ESC + bytes : bytes;
}
