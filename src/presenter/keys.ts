/** The presenter's key bindings, which follow those of presentation programs and clickers. */

/**
 * A presenter action. `skip` and `skip-back` move by a whole slide, `dark` blacks out the screen, `larger` and
 * `smaller` resize the notes, `panic` returns the demo to its scripted step, and `address` toggles the slide's QR
 * code.
 */
export type Command =
  | 'next'
  | 'back'
  | 'skip'
  | 'skip-back'
  | 'first'
  | 'last'
  | 'dark'
  | 'full-screen'
  | 'overview'
  | 'go-to'
  | 'help'
  | 'pointer'
  | 'zoom'
  | 'larger'
  | 'smaller'
  | 'panic'
  | 'address';

export interface KeyPress {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly altKey: boolean;
  readonly metaKey: boolean;
  readonly shiftKey: boolean;
}

const KEYS: Readonly<Record<string, Command>> = {
  ArrowRight: 'next',
  ArrowDown: 'next',
  ' ': 'next',
  n: 'next',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  Backspace: 'back',
  p: 'back',
  Home: 'first',
  End: 'last',
  b: 'dark',
  '.': 'dark',
  f: 'full-screen',
  o: 'overview',
  Escape: 'overview',
  g: 'go-to',
  '?': 'help',
  l: 'pointer',
  z: 'zoom',
  '+': 'larger',
  '-': 'smaller',
  r: 'panic',
  q: 'address',
};

/** The keys that a clicker sends. They work even while the user is typing in a slide. */
const CLICKER: Readonly<Record<string, Command>> = { PageDown: 'next', PageUp: 'back' };

/**
 * Returns the command for a key; undefined if the key is left to the browser or, with `isTyping`, to the focused
 * element.
 */
export function commandOf(pressed: KeyPress, isTyping: boolean): Command | undefined {
  const { key, ctrlKey, altKey, metaKey, shiftKey } = pressed;
  if (ctrlKey || altKey || metaKey) return undefined;
  const fromClicker = CLICKER[key];
  if (fromClicker) return shiftKey ? (fromClicker === 'next' ? 'skip' : 'skip-back') : fromClicker;
  // Unlike R, this key also works in the terminal.
  if (key === 'F8') return 'panic';
  if (isTyping) return undefined;
  if (shiftKey && key === 'ArrowRight') return 'skip';
  if (shiftKey && key === 'ArrowLeft') return 'skip-back';
  return KEYS[key.length === 1 ? key.toLowerCase() : key];
}
