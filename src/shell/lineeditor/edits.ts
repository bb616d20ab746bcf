/** Editing commands for readline's Emacs key bindings. */
import {
  type Line,
  nextCharIndex,
  previousCharIndex,
  spacedWordStart,
  withText,
  wordEnd,
  wordStart,
} from './line.ts';

function moveTo(line: Line, cursor: number): Line {
  return withText(line, line.text, cursor);
}

function remove(line: Line, from: number, to: number): Line {
  return withText(line, line.text.slice(0, from) + line.text.slice(to), from);
}

/** Cuts text for Ctrl-Y. Consecutive cuts are concatenated. */
function cut(line: Line, from: number, to: number): Line {
  const text = line.text.slice(from, to);
  if (text === '') return moveTo(line, line.cursor);
  const kept = line.isCutting ? (line.cut ?? '') : '';
  const isBackwards = to === line.cursor;
  return { ...remove(line, from, to), cut: isBackwards ? text + kept : kept + text, isCutting: true };
}

/** Swaps the characters around the cursor. */
function transpose(line: Line): Line {
  const at = Math.min(line.cursor, line.text.length - 1);
  if (at < 1) return line;
  const swapped =
    line.text.slice(0, at - 1) + line.text.charAt(at) + line.text.charAt(at - 1) + line.text.slice(at + 1);
  return withText(line, swapped, at + 1);
}

type Edit = (line: Line) => Line;

const PLAIN: Readonly<Record<string, Edit>> = {
  Backspace: (line) => remove(line, previousCharIndex(line.text, line.cursor), line.cursor),
  Delete: (line) => remove(line, line.cursor, nextCharIndex(line.text, line.cursor)),
  ArrowLeft: (line) => moveTo(line, previousCharIndex(line.text, line.cursor)),
  ArrowRight: (line) => moveTo(line, nextCharIndex(line.text, line.cursor)),
  Home: (line) => moveTo(line, 0),
  End: (line) => moveTo(line, line.text.length),
};

const CTRL: Readonly<Record<string, Edit>> = {
  a: (line) => moveTo(line, 0),
  e: (line) => moveTo(line, line.text.length),
  b: (line) => moveTo(line, previousCharIndex(line.text, line.cursor)),
  f: (line) => moveTo(line, nextCharIndex(line.text, line.cursor)),
  h: (line) => remove(line, previousCharIndex(line.text, line.cursor), line.cursor),
  d: (line) => remove(line, line.cursor, nextCharIndex(line.text, line.cursor)),
  k: (line) => cut(line, line.cursor, line.text.length),
  u: (line) => cut(line, 0, line.cursor),
  w: (line) => cut(line, spacedWordStart(line.text, line.cursor), line.cursor),
  t: transpose,
  y: (line) => {
    const { text, cursor, cut: kept = '' } = line;
    return withText(line, text.slice(0, cursor) + kept + text.slice(cursor), cursor + kept.length);
  },
  ArrowLeft: (line) => moveTo(line, wordStart(line.text, line.cursor)),
  ArrowRight: (line) => moveTo(line, wordEnd(line.text, line.cursor)),
};

const ALT: Readonly<Record<string, Edit>> = {
  b: (line) => moveTo(line, wordStart(line.text, line.cursor)),
  f: (line) => moveTo(line, wordEnd(line.text, line.cursor)),
  d: (line) => cut(line, line.cursor, wordEnd(line.text, line.cursor)),
  Backspace: (line) => cut(line, wordStart(line.text, line.cursor), line.cursor),
};

/** Returns the edit bound to this key, if any. */
export function editFor(key: { name: string; ctrl: boolean; alt: boolean }): Edit | undefined {
  const table = key.ctrl ? CTRL : key.alt ? ALT : PLAIN;
  return Object.hasOwn(table, key.name) ? table[key.name] : undefined;
}
