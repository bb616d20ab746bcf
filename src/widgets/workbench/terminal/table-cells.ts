/** Splits a table that is wider than the terminal into columns, so that all of its rows wrap at the same places. */

export interface Cell {
  /** The cell's part of the line, with its padding, so that a copied row is the original line. */
  readonly text: string;
  /** The column's width in characters, without the padding that all rows share. */
  readonly width: number;
}

/** Consecutive lines that each have a wide gap between two words, or else a single line. */
const TABLE_OR_LINE = /(?:.{0,200}\S {2,200}\S.{0,1000}\n)+|[^\n]*\n/g;

/** Returns the cells of each line, or undefined unless the line belongs to a table that does not fit. */
export function tableCells(lines: readonly string[], columns: number): (readonly Cell[] | undefined)[] {
  return [...`${lines.join('\n')}\n`.matchAll(TABLE_OR_LINE)].flatMap(([block]) => {
    const rows = block.split('\n').slice(0, -1);
    if (rows.length < 2 || rows.every((row) => row.trimEnd().length <= columns))
      return rows.map(() => undefined);
    const length = Math.max(...rows.map((row) => row.length));
    const used = Array.from({ length }, (_, at) => (rows.some((row) => row[at]?.trim()) ? '#' : ' '));
    const spans = [...used.join('').matchAll(/^ +|#+ */g)];
    return rows.map((row) =>
      spans
        .filter(({ index }) => index < row.length)
        .map(({ 0: span, index }) => ({
          text: row.slice(index, index + span.length),
          width: span.trim().length,
        })),
    );
  });
}
