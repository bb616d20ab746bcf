/** Tables of the Proxmox VE tools, laid out as PVE::CLIFormatter prints them. */

export interface TableStyle {
  readonly hasBorder: boolean;
  readonly hasHeader: boolean;
  /** Draws lines with box characters; a terminal without UTF-8 gets `+-|`. */
  readonly isUtf8: boolean;
  /** Maximum line length in characters. Undefined if standard output is not a terminal. */
  readonly width?: number;
}

export interface TableColumn {
  readonly title: string;
  /** Whether the column holds numbers, which are right-aligned. */
  readonly isNumber: boolean;
}

interface Rule {
  readonly left: string;
  readonly line: string;
  readonly cross: string;
  readonly right: string;
}

interface Box {
  readonly side: string;
  readonly top: Rule;
  readonly belowHeader: Rule;
  readonly between: Rule;
  readonly bottom: Rule;
}

const UTF8_BOX: Box = {
  side: '│',
  top: { left: '┌', line: '─', cross: '┬', right: '┐' },
  belowHeader: { left: '╞', line: '═', cross: '╪', right: '╡' },
  between: { left: '├', line: '─', cross: '┼', right: '┤' },
  bottom: { left: '└', line: '─', cross: '┴', right: '┘' },
};
const ASCII_RULE: Rule = { left: '+', line: '-', cross: '+', right: '+' };
const ASCII_BOX: Box = {
  side: '|',
  top: ASCII_RULE,
  belowHeader: { ...ASCII_RULE, line: '=' },
  between: ASCII_RULE,
  bottom: ASCII_RULE,
};

interface Column extends TableColumn {
  readonly width: number;
}

function widthOf(text: string): number {
  return [...text].length;
}

function pad(text: string, { width, isNumber }: Column): string {
  const blanks = ' '.repeat(Math.max(0, width - widthOf(text)));
  return isNumber ? blanks + text : text + blanks;
}

function ruler({ left, line, cross, right }: Rule, columns: readonly Column[]): string {
  return left + columns.map(({ width }) => line.repeat(width + 2)).join(cross) + right;
}

/** Splits a row into as many lines as its tallest cell has. */
function rowLines(cells: readonly string[]): string[][] {
  const parts = cells.map((cell) => cell.replace(/\n+$/, '').split('\n'));
  const height = Math.max(...parts.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) => parts.map((part) => part[line] ?? ''));
}

function boxed(cells: readonly string[], columns: readonly Column[], side: string): string {
  const padded = columns.map((column, at) => pad(cells[at] ?? '', column));
  return `${side} ${padded.join(` ${side} `)} ${side}`;
}

/** Formats a line without borders. The last cell is not padded. */
function plain(cells: readonly string[], columns: readonly Column[]): string {
  const last = columns.length - 1;
  return columns
    .map((column, at) => (at === last ? (cells[at] ?? '') : pad(cells[at] ?? '', column)))
    .join(' ');
}

function linesOf(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  style: TableStyle,
): string[] {
  const { hasBorder, hasHeader, isUtf8 } = style;
  const shown = hasHeader ? [columns.map(({ title }) => title), ...rows] : rows;
  if (!hasBorder) return shown.flatMap((cells) => rowLines(cells).map((line) => plain(line, columns)));
  const box = isUtf8 ? UTF8_BOX : ASCII_BOX;
  const body = shown.flatMap((cells, index) => {
    const above = index === 0 ? box.top : index === 1 && hasHeader ? box.belowHeader : box.between;
    return [ruler(above, columns), ...rowLines(cells).map((line) => boxed(line, columns, box.side))];
  });
  return [...body, ruler(box.bottom, columns)];
}

/** Formats the rows in the given order. Returns an empty string if there are none. */
export function formatTable(
  columns: readonly TableColumn[],
  rows: readonly (readonly string[])[],
  style: TableStyle,
): string {
  if (rows.length === 0) return '';
  const measured = columns.map((column, at) => {
    const lines = rows.flatMap((cells) => (cells[at] ?? '').split('\n'));
    return { ...column, width: Math.max(widthOf(column.title), ...lines.map(widthOf)) };
  });
  const { width } = style;
  const cut = (line: string) => (width === undefined ? line : [...line].slice(0, width).join(''));
  return linesOf(measured, rows, style)
    .map((line) => `${cut(line)}\n`)
    .join('');
}
