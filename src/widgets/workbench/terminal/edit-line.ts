/** Builds the escape sequences that redraw a line being edited. Pure functions. */

/** The line after its prompt, and the cursor's character offset in it. */
export interface ShownLine {
  readonly text: string;
  readonly cursor: number;
}

const CSI = '\x1b[';

function up(rows: number): string {
  return rows > 0 ? `${CSI}${rows}A` : '';
}

function right(columns: number): string {
  return columns > 0 ? `${CSI}${columns}C` : '';
}

/**
 * Replaces `before` with `after`. `startColumn` is where the prompt ends on its last row, and `columns` is the
 * terminal's width. The cursor must be at `before.cursor`.
 */
export function redraw(
  startColumn: number,
  columns: number,
  before: ShownLine,
  after: ShownLine,
  coloured = after.text,
): string {
  const position = (index: number) => startColumn + index;
  const rowOf = (index: number) => Math.floor(position(index) / columns);
  const end = after.text.length;
  const toStart = `\r${up(rowOf(before.cursor))}${right(startColumn)}${CSI}J`;
  /** A line that ends at the edge leaves the cursor on its last column: push it to the next row. */
  const wrap = end > 0 && position(end) % columns === 0 ? '\r\n' : '';
  const toCursor =
    after.cursor === end
      ? ''
      : `\r${up(rowOf(end) - rowOf(after.cursor))}${right(position(after.cursor) % columns)}`;
  return toStart + coloured + wrap + toCursor;
}
