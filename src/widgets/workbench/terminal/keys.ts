/** Decides which key presses go to the shell and which to the browser. */
import type { Key } from '#shell/lineeditor/key.ts';

/** Converts a keyboard event to the line editor's `Key`. */
export function keyOf(event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'altKey'>): Key {
  const isShortcut = event.ctrlKey || event.altKey;
  const name = isShortcut && event.key.length === 1 ? event.key.toLowerCase() : event.key;
  return { name, ctrl: event.ctrlKey, alt: event.altKey };
}

const SHELL_KEYS = new Set(['Enter', 'ArrowUp', 'ArrowDown', 'Escape']);
/**
 * Ctrl combinations that the plain HTML terminal's input field sends to the shell. The browser handles the others
 * (select all, paste).
 */
const SHELL_CTRL_KEYS = new Set(['c', 'd', 'k', 'l', 'r', 'u', 'z']);

export interface FieldState {
  /** Whether text is selected. Ctrl-C then copies it instead of interrupting. */
  readonly hasSelection: boolean;
  /** Whether Escape was just pressed, so that Tab moves the focus out of the terminal. */
  readonly isLeaving: boolean;
  /** Whether a history search is active. Typed characters then go to the search. */
  readonly isSearching: boolean;
}

/**
 * Whether a key pressed in the plain terminal's input field goes to the shell's line editor rather than the browser.
 */
export function isShellKey(
  event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'altKey' | 'metaKey' | 'shiftKey' | 'isComposing'>,
  { hasSelection, isLeaving, isSearching }: FieldState,
): boolean {
  if (event.isComposing || event.metaKey) return false;
  if (event.key === 'Tab') return !event.shiftKey && !isLeaving;
  if (SHELL_KEYS.has(event.key)) return true;
  if (event.ctrlKey && !event.altKey) {
    const name = event.key.toLowerCase();
    return SHELL_CTRL_KEYS.has(name) && !(name === 'c' && hasSelection);
  }
  return isSearching && (event.key.length === 1 || event.key === 'Backspace');
}
