/** nano's key bindings and editing commands. */

import type { Key } from '../../lineeditor/key.ts';
import { EMPTY_LINE, wordEnd, wordStart } from '../../lineeditor/line.ts';
import type { Process } from '../../types.ts';
import { type Editor, type Size, showMessage, textRows } from './editor.ts';
import { writeOut } from './files.ts';
import { askFileName, requestExit } from './questions.ts';
import { findText } from './search.ts';
import {
  adjacentPosition,
  columnAt,
  cutTextBetween,
  insertText,
  lineAt,
  moveLines,
  moveTo,
  redo,
  removeBetween,
  type TextBuffer,
  type TextPosition,
  undo,
} from './text-buffer.ts';

type Command = (editor: Editor, size: Size, process: Process) => void;

function step(buffer: TextBuffer, isForward: boolean): void {
  const to = adjacentPosition(buffer, isForward);
  if (to) moveTo(buffer, to.row, to.index);
}

/** Scrolls by a page minus two lines. The cursor keeps its screen position. */
function page(direction: 1 | -1): Command {
  return (editor, size) => {
    const { buffer } = editor;
    const rows = direction * Math.max(1, textRows(size) - 2);
    const before = buffer.cursor.row;
    moveLines(buffer, rows);
    if (buffer.cursor.row - before === rows) editor.top = Math.max(0, editor.top + rows);
  };
}

function erase(isForward: boolean): Command {
  return ({ buffer }) => {
    const other = adjacentPosition(buffer, isForward);
    if (other === undefined) return;
    if (isForward) removeBetween(buffer, buffer.cursor, other);
    else removeBetween(buffer, other, buffer.cursor);
  };
}

function cutBetween(editor: Editor, from: TextPosition, to: TextPosition): void {
  editor.message = '';
  if (from.row === to.row && from.index === to.index) {
    showMessage(editor, 'Nothing was cut');
    return;
  }
  editor.cut = (editor.isCutting ? editor.cut : '') + cutTextBetween(editor.buffer, from, to);
  editor.isCutting = true;
}

/** Cuts the current line, including its line feed. */
function cutLine(editor: Editor): void {
  const { lines, cursor } = editor.buffer;
  const row = Math.min(cursor.row + 1, lines.length - 1);
  cutBetween(editor, { row: cursor.row, index: 0 }, { row, index: 0 });
}

function paste(editor: Editor): void {
  editor.message = '';
  if (editor.cut === '') showMessage(editor, 'Cutbuffer is empty');
  else insertText(editor.buffer, editor.cut, 'paste');
}

function percentOf(part: number, whole: number): number {
  return Math.floor((100 * part) / Math.max(1, whole));
}

function showCursorPosition(editor: Editor): void {
  const { buffer } = editor;
  const { lines, cursor } = buffer;
  const line = lineAt(buffer, cursor.row);
  const column = columnAt(line, cursor.index) + 1;
  const columns = columnAt(line, line.length) + 1;
  const count = (texts: readonly string[]) => texts.reduce((sum, text) => sum + text.length + 1, 0);
  const at = count(lines.slice(0, cursor.row)) + cursor.index;
  const all = count(lines) - 1;
  const wide = (value: number, like: number) => String(value).padStart(Math.max(2, String(like).length));
  const percent = (value: number, width: number) => `${String(value).padStart(width)}%`;
  showMessage(
    editor,
    [
      `line ${wide(cursor.row + 1, lines.length)}/${lines.length} (${percent(percentOf(cursor.row + 1, lines.length), 2)})`,
      `col ${wide(column, 10)}/${String(columns).padStart(2)} (${percent(percentOf(column, columns), 3)})`,
      `char ${wide(at, all)}/${all} (${percent(percentOf(at, all), 2)})`,
    ].join(', '),
  );
}

const home: Command = ({ buffer }) => moveTo(buffer, buffer.cursor.row, 0);
const end: Command = ({ buffer }) => moveTo(buffer, buffer.cursor.row, Number.POSITIVE_INFINITY);
const first: Command = ({ buffer }) => moveTo(buffer, 0, 0);
const last: Command = (editor, size) => {
  const row = editor.buffer.lines.length - 1;
  moveTo(editor.buffer, row, 0);
  editor.top = Math.max(0, row - textRows(size) + 1);
};
const save: Command = (editor, _, process) => {
  if (editor.fileName === '') askFileName(editor, false);
  else writeOut(process, editor, editor.fileName);
};
const find: Command = (editor) => {
  editor.question = { kind: 'search', line: EMPTY_LINE };
};
const findNext: Command = (editor) => {
  if (editor.sought === '') showMessage(editor, 'No current search pattern');
  else findText(editor, editor.sought);
};
const goToLine: Command = (editor) => {
  editor.question = { kind: 'line-number', line: EMPTY_LINE };
};

const PLAIN: Readonly<Record<string, Command>> = {
  ArrowLeft: ({ buffer }) => step(buffer, false),
  ArrowRight: ({ buffer }) => step(buffer, true),
  ArrowUp: ({ buffer }) => moveLines(buffer, -1),
  ArrowDown: ({ buffer }) => moveLines(buffer, 1),
  Home: home,
  End: end,
  PageUp: page(-1),
  PageDown: page(1),
  Backspace: erase(false),
  Delete: erase(true),
};

const CTRL: Readonly<Record<string, Command>> = {
  a: home,
  e: end,
  h: erase(false),
  d: erase(true),
  p: ({ buffer }) => moveLines(buffer, -1),
  n: ({ buffer }) => moveLines(buffer, 1),
  y: page(-1),
  v: page(1),
  Home: first,
  End: last,
  ArrowLeft: ({ buffer }) =>
    moveTo(buffer, buffer.cursor.row, wordStart(lineAt(buffer, buffer.cursor.row), buffer.cursor.index)),
  ArrowRight: ({ buffer }) =>
    moveTo(buffer, buffer.cursor.row, wordEnd(lineAt(buffer, buffer.cursor.row), buffer.cursor.index)),
  k: cutLine,
  u: paste,
  c: showCursorPosition,
  f: find,
  w: find,
  _: goToLine,
  o: (editor) => askFileName(editor, false),
  s: save,
  r: (editor) => {
    editor.question = { kind: 'insert-file', line: EMPTY_LINE };
  },
  g: (editor) => {
    editor.isHelpShown = true;
  },
  l: (editor) => {
    editor.shown = null;
  },
  x: requestExit,
};

const ALT: Readonly<Record<string, Command>> = {
  '\\': first,
  '/': last,
  g: goToLine,
  f: findNext,
  w: findNext,
  t: (editor) => cutBetween(editor, editor.buffer.cursor, { row: editor.buffer.lines.length - 1, index: 0 }),
  u: (editor) => {
    const undone = undo(editor.buffer);
    showMessage(editor, undone ? `Undid ${undone}` : 'Nothing to undo');
  },
  e: (editor) => {
    const redone = redo(editor.buffer);
    showMessage(editor, redone ? `Redid ${redone}` : 'Nothing to redo');
  },
};

/** Returns the command bound to a key, or undefined if the key is not simulated. */
export function commandFor(key: Key): Command | undefined {
  const table = key.ctrl ? CTRL : key.alt ? ALT : PLAIN;
  return Object.hasOwn(table, key.name) ? table[key.name] : undefined;
}
