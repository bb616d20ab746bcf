/** nano's editor state and screen dimensions. */
import type { Line } from '../../lineeditor/line.ts';
import type { TextBuffer } from './text-buffer.ts';

/**
 * A prompt in the status line, the third row from the bottom. `other-name` asks for confirmation before saving under
 * a different name, and `line` holds the answer being typed.
 */
export type Question =
  | { readonly kind: 'save-modified' }
  /** Asks for the name to save under. With `isLeaving`, nano exits once the file is written. */
  | { readonly kind: 'file-name'; line: Line; readonly isLeaving: boolean }
  | { readonly kind: 'other-name' | 'overwrite'; readonly name: string; readonly isLeaving: boolean }
  | { readonly kind: 'search' | 'line-number' | 'insert-file'; line: Line };

export interface Editor {
  /** The file name as the user entered it; empty for a new buffer. */
  fileName: string;
  readonly buffer: TextBuffer;
  /** The index of the first buffer line on the screen. */
  top: number;
  /** The cut buffer, filled by Ctrl-K. */
  cut: string;
  /** Whether the previous key was a cut, so that the next cut appends to the cut buffer. */
  isCutting: boolean;
  /** The message in the status line, or an empty string. */
  message: string;
  /** Key presses remaining until the message is cleared. */
  messageKeys: number;
  question: Question | null;
  isHelpShown: boolean;
  /** The last search string. */
  sought: string;
  hasEnded: boolean;
  /** The rows currently on the terminal. Null forces a full redraw. */
  shown: { readonly columns: number; readonly rows: readonly string[] } | null;
}

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    nano: Editor;
  }
}

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** Number of key presses after which a message is cleared. */
const MESSAGE_KEYS = 20;
/** Minimum terminal height for showing the shortcut list. */
const MIN_ROWS_FOR_SHORTCUTS = 6;

export function showMessage(editor: Editor, message: string): void {
  editor.message = message;
  editor.messageKeys = MESSAGE_KEYS;
}

export function showsShortcuts({ rows }: Size): boolean {
  return rows >= MIN_ROWS_FOR_SHORTCUTS;
}

/** Returns the number of screen rows available for the file's text. */
export function textRows(size: Size): number {
  return Math.max(1, size.rows - (showsShortcuts(size) ? 4 : 2));
}

/** Scrolls the cursor into view: by one line if it is just off screen, otherwise by centring it. */
export function scrollToCursor(editor: Editor, size: Size): void {
  const rows = textRows(size);
  const { row } = editor.buffer.cursor;
  const bottom = editor.top + rows - 1;
  if (row === editor.top - 1) editor.top = row;
  else if (row === bottom + 1) editor.top++;
  else if (row < editor.top || row > bottom) editor.top = Math.max(0, row - Math.floor(rows / 2));
}
