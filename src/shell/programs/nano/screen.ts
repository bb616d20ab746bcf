/** Renders nano's screen: title bar, text, status line and shortcut list. */
import { type Editor, type Size, showsShortcuts, textRows } from './editor.ts';
import { questionText } from './question-text.ts';
import { columnAt, isModified, lineAt, shownLine } from './text-buffer.ts';

const ESC = '\u001b';
const CSI = `${ESC}[`;
const VERSION = 'GNU nano 8.4';

/** Escape sequences that enter and leave the terminal's alternate screen. */
export const ENTER_ALTERNATE_SCREEN = `${CSI}?1049h`;
export const LEAVE_ALTERNATE_SCREEN = `${CSI}?1049l`;

const reverse = (text: string) => (text === '' ? '' : `${CSI}7m${text}${CSI}m`);

/** The title bar with the file name centred. If space is short, drops the version first, then the start of the name. */
function title(editor: Editor, columns: number): string {
  const name = editor.fileName || 'New Buffer';
  const state = isModified(editor.buffer) ? 'Modified' : '';
  const left = VERSION.length + 3;
  const right = 'Modified'.length + 3;
  const free = columns - left - right - name.length;
  if (free >= 0) {
    const before = `  ${VERSION} ${' '.repeat(Math.floor(free / 2))}${name}`;
    return `${before.padEnd(columns - right + 1)}${state}`.padEnd(columns);
  }
  const nameWidth = columns - (state === '' ? 0 : state.length + 1);
  const shown = name.length <= nameWidth ? name : `...${name.slice(name.length - nameWidth + 3)}`;
  return `${shown.padEnd(columns - state.length)}${state}`.slice(0, columns);
}

/** The first visible column of the cursor's line. Long lines scroll horizontally a page at a time. */
function firstColumn(column: number, columns: number): number {
  if (column + 2 < columns || columns <= 8) return 0;
  return column - 6 - ((column - 6) % (columns - 8));
}

function textRow(editor: Editor, row: number, columns: number): string {
  const { buffer } = editor;
  if (row >= buffer.lines.length) return '';
  const text = shownLine(lineAt(buffer, row));
  const isCurrent = row === buffer.cursor.row;
  const from = isCurrent ? firstColumn(cursorColumn(editor), columns) : 0;
  const part = text.slice(from, from + columns);
  const head = from > 0 ? `<${part.slice(1)}` : part;
  return text.length > from + columns ? `${head.slice(0, columns - 1)}>` : head;
}

function cursorColumn({ buffer: { lines, cursor } }: Editor): number {
  return columnAt(lines[cursor.row] ?? '', cursor.index);
}

function messageRow(editor: Editor, columns: number): string {
  const { message, question } = editor;
  if (question !== null) {
    const typed = 'line' in question ? question.line.text : '';
    return reverse(`${questionText(question, editor)}${typed}`.slice(0, columns).padEnd(columns));
  }
  if (message === '') return '';
  const start = Math.floor((columns - message.length) / 2);
  return start > 1
    ? `${' '.repeat(start - 2)}${reverse(`[ ${message} ]`)}`
    : reverse(message.slice(0, columns));
}

type Keys = readonly (readonly [key: string, meaning: string])[];

/** Shortcuts in order of importance. Each consecutive pair forms one column. */
const MAIN_KEYS: Keys = [
  ['^G', 'Help'],
  ['^X', 'Exit'],
  ['^O', 'Write Out'],
  ['^R', 'Read File'],
  ['^F', 'Where Is'],
  ['M-W', 'Next'],
  ['^K', 'Cut'],
  ['^U', 'Paste'],
  ['M-U', 'Undo'],
  ['M-E', 'Redo'],
  ['^C', 'Location'],
  ['^/', 'Go To Line'],
];
const TYPED_KEYS: Keys = [
  ['^M', 'Enter'],
  ['^C', 'Cancel'],
];
const CHOICE_KEYS: Keys = [
  [' Y', 'Yes'],
  [' N', 'No'],
  ['', ''],
  ['^C', 'Cancel'],
];

function keysOf({ question, isHelpShown }: Editor): Keys {
  if (isHelpShown) return [['^X', 'Close']];
  if (question === null) return MAIN_KEYS;
  return 'line' in question ? TYPED_KEYS : CHOICE_KEYS;
}

function keyRows(editor: Editor, columns: number): string[] {
  const pairs = Math.max(2, Math.floor((columns + 40) / 20));
  const keys = keysOf(editor).slice(0, 2 * pairs);
  const width = Math.floor(columns / Math.max(editor.question ? 5 : 1, Math.ceil(keys.length / 2)));
  return [0, 1].map((row) =>
    keys
      .filter((_, at) => at % 2 === row)
      .map(([key, meaning]) => {
        const text = ` ${meaning}`.slice(0, Math.max(0, width - key.length));
        return `${reverse(key)}${text}${' '.repeat(Math.max(0, width - key.length - text.length))}`;
      })
      .join(''),
  );
}

/** All rows of the screen. */
function screenRows(editor: Editor, size: Size, help: readonly string[]): string[] {
  const { columns } = size;
  const rows = Array.from({ length: textRows(size) }, (_, at) =>
    editor.isHelpShown ? (help[at] ?? '') : textRow(editor, editor.top + at, columns),
  );
  const keys = showsShortcuts(size) ? keyRows(editor, columns) : [];
  return [reverse(title(editor, columns)), ...rows, messageRow(editor, columns), ...keys];
}

function cursorPosition(editor: Editor, size: Size): { readonly row: number; readonly column: number } {
  const { question, buffer, top } = editor;
  if (question !== null) {
    const typed = 'line' in question ? question.line.cursor : 0;
    const column = questionText(question, editor).length + typed;
    return { row: textRows(size) + 1, column: Math.min(column, size.columns - 1) };
  }
  const column = cursorColumn(editor);
  return { row: buffer.cursor.row - top + 1, column: column - firstColumn(column, size.columns) };
}

/** Returns the terminal output that redraws the changed rows and positions the cursor. */
export function draw(editor: Editor, size: Size, help: readonly string[]): string {
  const rows = screenRows(editor, size, help);
  const { shown } = editor;
  const isNew = shown?.columns !== size.columns || shown.rows.length !== rows.length;
  const changed = rows
    .map((row, at) => (isNew || row !== shown.rows[at] ? `${CSI}${at + 1};1H${row}${CSI}K` : ''))
    .join('');
  editor.shown = { columns: size.columns, rows };
  const { row, column } = cursorPosition(editor, size);
  return `${isNew ? `${CSI}H${CSI}2J` : ''}${changed}${CSI}${row + 1};${column + 1}H`;
}
