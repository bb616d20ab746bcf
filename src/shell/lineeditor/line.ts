/**
 * The line editor's state (text, cursor, cut buffer and history position) and cursor helpers, independent of any
 * terminal.
 */

interface Search {
  readonly query: string;
  /** Index of the matching history entry, if any. */
  readonly found: number | undefined;
  /** The line's text before the search. */
  readonly before: string;
}

export interface Line {
  readonly text: string;
  /** The cursor's position, as an index into `text`. */
  readonly cursor: number;
  /** The text last cut by Ctrl-K, Ctrl-U or Ctrl-W, for Ctrl-Y. */
  readonly cut?: string;
  /** Index of the history entry shown; undefined for a new line. */
  readonly entry?: number;
  /** The unfinished line, saved while browsing the history. */
  readonly draft?: string;
  readonly search?: Search;
  /** The previous key was a cut, so the next cut is joined to it. */
  readonly isCutting?: boolean;
}

export const EMPTY_LINE: Line = { text: '', cursor: 0 };

/** Replaces the text, and ends any search or sequence of cuts. */
export function withText(line: Line, text: string, cursor = text.length): Line {
  const { cut, entry, draft } = line;
  return {
    text,
    cursor: Math.min(Math.max(0, cursor), text.length),
    ...(cut === undefined ? {} : { cut }),
    ...(entry === undefined ? {} : { entry }),
    ...(draft === undefined ? {} : { draft }),
  };
}

/** Puts text at the cursor. */
export function insert(line: Line, text: string): Line {
  return withText(
    line,
    line.text.slice(0, line.cursor) + text + line.text.slice(line.cursor),
    line.cursor + text.length,
  );
}

/** Returns the index of the character before `at`. A surrogate pair counts as one character. */
export function previousCharIndex(text: string, at: number): number {
  const isPair = at >= 2 && /^[\ud800-\udbff][\udc00-\udfff]$/.test(text.slice(at - 2, at));
  return Math.max(0, at - (isPair ? 2 : 1));
}

export function nextCharIndex(text: string, at: number): number {
  const isPair = /^[\ud800-\udbff][\udc00-\udfff]$/.test(text.slice(at, at + 2));
  return Math.min(text.length, at + (isPair ? 2 : 1));
}

/** Start of the alphanumeric word before `at`, for Alt-B. */
export function wordStart(text: string, at: number): number {
  return /[\p{L}\p{N}]*[^\p{L}\p{N}]*$/u.exec(text.slice(0, at))?.index ?? 0;
}

/** End of the word after `at`, for Alt-F. */
export function wordEnd(text: string, at: number): number {
  return at + (/^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u.exec(text.slice(at))?.[0].length ?? 0);
}

/** Start of the whitespace-delimited word before `at`, for Ctrl-W. */
export function spacedWordStart(text: string, at: number): number {
  return /\S*\s*$/.exec(text.slice(0, at))?.index ?? 0;
}
