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
  Enter: 'next',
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
  // A function key, so that it works in the terminal and no typed letter discards the speaker's changes.
  if (key === 'F8') return 'panic';
  if (isTyping) return undefined;
  if (shiftKey && key === 'ArrowRight') return 'skip';
  if (shiftKey && key === 'ArrowLeft') return 'skip-back';
  return KEYS[key.length === 1 ? key.toLowerCase() : key];
}

const PRESSED = 'button, a, summary, [role="button"]';
const ADJUSTED = 'select, [role="slider"], input:is([type="checkbox"], [type="radio"], [type="range"])';
const TYPED_IN = 'input, textarea, .xterm *, [role="tree"] *, [role="menu"] *, .pve, .pve *';

/**
 * Whether the focused element handles the key itself. A text field or the terminal always does, but any other control
 * only if it was reached by keyboard: after a click on it, the keys still move through the talk.
 */
function isForFocused({ target, key }: KeyboardEvent, isTabbedTo: boolean): boolean {
  if (!(target instanceof Element)) return false;
  if (target.matches(ADJUSTED) && !target.closest('.pve')) return isTabbedTo;
  if (target.matches(TYPED_IN) || (target instanceof HTMLElement && target.isContentEditable)) return true;
  if (/^(Arrow|Home|End)/.test(key)) return target.closest('.pic[data-keyboard]') !== null;
  return isTabbedTo && [' ', 'Enter'].includes(key) && target.closest(PRESSED) !== null;
}

/** The terminal of the slide that is shown. A hidden one cannot take the focus. */
const TERMINAL = '.slide[data-place="current"] [data-pane="terminal"] :is(textarea, input)';

/** Moves the focus before the browser enters the key, which therefore arrives in the terminal. */
function passToTerminal({ key, ctrlKey, metaKey }: KeyboardEvent): void {
  if (key.length !== 1 || ctrlKey || metaKey) return;
  for (const input of document.querySelectorAll<HTMLElement>(TERMINAL)) input.focus();
}

/**
 * Calls `execute` for each key that is meant for the talk, until `signal` aborts. While the speaker has taken the demo
 * over, keys are meant for its terminal wherever the focus is, except for the right arrow, which resumes the demo.
 */
export function onCommandKey(
  execute: (command: Command) => void,
  isTakenOver: () => boolean,
  signal: AbortSignal,
): void {
  let isTabbedTo = true;
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'Tab') isTabbedTo = true;
    const isBusy = isForFocused(event, isTabbedTo) || document.querySelector('dialog[open]') !== null;
    const isForTerminal = !isBusy && isTakenOver() && event.key !== 'ArrowRight';
    if (isForTerminal) passToTerminal(event);
    const command = commandOf(event, isBusy || isForTerminal);
    if (!command) return;
    // Otherwise the terminal would treat the key as user input and stop the demo.
    event.preventDefault();
    event.stopPropagation();
    // A button that kept the focus could still react when Space is released.
    if (!isBusy && !isTabbedTo && event.target instanceof HTMLElement) event.target.blur();
    execute(command);
  };
  const onPointer = () => {
    isTabbedTo = false;
  };
  // In the capture phase, a clicker's keys reach the talk before the terminal.
  addEventListener('keydown', onKey, { capture: true, signal });
  addEventListener('pointerdown', onPointer, { capture: true, signal });
}
