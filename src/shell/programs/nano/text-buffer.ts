/** nano's text buffer: lines, cursor and undo history. It is plain data that these functions mutate. */
import { nextCharIndex, previousCharIndex } from '../../lineeditor/line.ts';

/** A position between two characters. */
export interface TextPosition {
  readonly row: number;
  /** Index into the line, not a column of the screen. */
  readonly index: number;
}

/** The kind of an edit, as nano names it in its undo and redo messages. */
type ChangeKind = 'addition' | 'line break' | 'deletion' | 'line join' | 'cut' | 'paste' | 'insertion';

/** An undo record: a range of lines and their replacement. */
interface Change {
  readonly row: number;
  readonly removed: readonly string[];
  added: readonly string[];
  readonly from: TextPosition;
  to: TextPosition;
  readonly kind: ChangeKind;
}

export interface TextBuffer {
  /** Lines without line feeds. The last entry is the empty text after the final line feed. */
  lines: string[];
  cursor: TextPosition;
  /** The screen column that Up and Down try to preserve. */
  column: number;
  changes: Change[];
  undone: Change[];
  /** Length of `changes` at the last save, or -1 if undo and redo can no longer reach that state. */
  savedAt: number;
}

const TAB_STOP = 8;

export function bufferOf(text: string): TextBuffer {
  const lines = text.split('\n');
  if (lines.at(-1) !== '') lines.push('');
  return { lines, cursor: { row: 0, index: 0 }, column: 0, changes: [], undone: [], savedAt: 0 };
}

export function textOf({ lines }: TextBuffer): string {
  return lines.join('\n');
}

/** Number of lines, not counting the empty final entry. */
export function lineCount({ lines }: TextBuffer): number {
  return lines.length - 1;
}

export function isModified({ changes, savedAt }: TextBuffer): boolean {
  return changes.length !== savedAt;
}

export function markSaved(buffer: TextBuffer): void {
  buffer.savedAt = buffer.changes.length;
}

/** Renders a character that starts at `column`. Tabs extend to the next tab stop. */
function shownAt(column: number, character: string): string {
  if (character === '\t') return ' '.repeat(TAB_STOP - (column % TAB_STOP));
  return character < ' ' ? `^${String.fromCharCode(character.charCodeAt(0) + 64)}` : character;
}

/** Renders a line for the screen: expands tabs and shows control characters as `^X`. */
export function shownLine(line: string): string {
  let text = '';
  for (const character of line) text += shownAt(text.length, character);
  return text;
}

/** Column of the screen at which a character begins. */
export function columnAt(line: string, index: number): number {
  return shownLine(line.slice(0, index)).length;
}

/** The last index in a line that is at or before a screen column. */
function indexAt(line: string, column: number): number {
  let [index, reached] = [0, 0];
  for (const character of line) {
    reached += shownAt(reached, character).length;
    if (reached > column) break;
    index += character.length;
  }
  return index;
}

export function lineAt({ lines }: TextBuffer, row: number): string {
  return lines[row] ?? '';
}

export function moveTo(buffer: TextBuffer, row: number, index: number): void {
  const last = buffer.lines.length - 1;
  const inside = Math.min(Math.max(0, row), last);
  const line = lineAt(buffer, inside);
  buffer.cursor = { row: inside, index: Math.min(Math.max(0, index), line.length) };
  buffer.column = columnAt(line, buffer.cursor.index);
}

/** Moves the cursor down by `count` lines (up if negative), keeping its column where possible. */
export function moveLines(buffer: TextBuffer, count: number): void {
  const { column } = buffer;
  const row = Math.min(Math.max(0, buffer.cursor.row + count), buffer.lines.length - 1);
  buffer.cursor = { row, index: indexAt(lineAt(buffer, row), column) };
}

/** The position one character after or before the cursor. Undefined at either end of the text. */
export function adjacentPosition(
  { lines, cursor: { row, index } }: TextBuffer,
  isForward: boolean,
): TextPosition | undefined {
  const line = lines[row] ?? '';
  if (isForward) {
    if (index < line.length) return { row, index: nextCharIndex(line, index) };
    return row + 1 < lines.length ? { row: row + 1, index: 0 } : undefined;
  }
  if (index > 0) return { row, index: previousCharIndex(line, index) };
  return row > 0 ? { row: row - 1, index: (lines[row - 1] ?? '').length } : undefined;
}

function replace(
  buffer: TextBuffer,
  row: number,
  count: number,
  lines: readonly string[],
): readonly string[] {
  return buffer.lines.splice(row, count, ...lines);
}

/** Whether a change continues the previous run of typing, so that both are undone together. */
function continues(last: Change | undefined, { kind, row, from }: Change): last is Change {
  return kind === 'addition' && last?.kind === kind && last.row === row && last.to.index === from.index;
}

/** Replaces `count` lines and records the change for undo. Every edit goes through this function. */
function change(
  buffer: TextBuffer,
  row: number,
  count: number,
  lines: readonly string[],
  to: TextPosition,
  kind: ChangeKind,
): void {
  const isAtEnd = row + count === buffer.lines.length;
  const added = isAtEnd && lines.at(-1) !== '' ? [...lines, ''] : lines;
  const from = buffer.cursor;
  const next: Change = { row, removed: replace(buffer, row, count, added), added, from, to, kind };
  const last = buffer.changes.at(-1);
  const isSaved = buffer.savedAt === buffer.changes.length;
  if (!isSaved && continues(last, next)) {
    last.added = [...added, ...last.added.slice(1)];
    last.to = to;
  } else {
    if (buffer.savedAt > buffer.changes.length) buffer.savedAt = -1;
    buffer.changes.push(next);
  }
  buffer.undone = [];
  moveTo(buffer, to.row, to.index);
}

/** Inserts text at the cursor and moves the cursor past it. */
export function insertText(buffer: TextBuffer, text: string, kind: ChangeKind = 'addition'): void {
  const { row, index } = buffer.cursor;
  const line = lineAt(buffer, row);
  const rest = line.slice(index);
  const lines = (line.slice(0, index) + text + rest).split('\n');
  const to = { row: row + lines.length - 1, index: (lines.at(-1) ?? '').length - rest.length };
  change(buffer, row, 1, lines, to, kind);
}

/** Removes the text between two positions. `from` must not come after `to`. */
export function removeBetween(
  buffer: TextBuffer,
  from: TextPosition,
  to: TextPosition,
  kind: ChangeKind = from.row === to.row ? 'deletion' : 'line join',
): void {
  const joined = lineAt(buffer, from.row).slice(0, from.index) + lineAt(buffer, to.row).slice(to.index);
  // The empty line at the end of the text cannot be joined to the one before it.
  const isNoOp = kind === 'line join' && to.row === buffer.lines.length - 1 && from.index > 0;
  if (isNoOp) moveTo(buffer, from.row, from.index);
  else change(buffer, from.row, to.row - from.row + 1, [joined], from, kind);
}

/** Cuts the text between two positions and returns it. */
export function cutTextBetween(buffer: TextBuffer, from: TextPosition, to: TextPosition): string {
  const lines = buffer.lines.slice(from.row, to.row + 1);
  const behind = lineAt(buffer, to.row).length - to.index;
  const text = lines.join('\n');
  removeBetween(buffer, from, to, 'cut');
  return text.slice(from.index, text.length - behind);
}

/** Undoes the last change and returns its kind, or undefined if there is none. */
export function undo(buffer: TextBuffer): ChangeKind | undefined {
  const last = buffer.changes.pop();
  if (last === undefined) return undefined;
  replace(buffer, last.row, last.added.length, last.removed);
  buffer.undone.push(last);
  moveTo(buffer, last.from.row, last.from.index);
  return last.kind;
}

/** Redoes the last undone change and returns its kind, or undefined if there is none. */
export function redo(buffer: TextBuffer): ChangeKind | undefined {
  const next = buffer.undone.pop();
  if (next === undefined) return undefined;
  replace(buffer, next.row, next.removed.length, next.added);
  buffer.changes.push(next);
  moveTo(buffer, next.to.row, next.to.index);
  return next.kind;
}
