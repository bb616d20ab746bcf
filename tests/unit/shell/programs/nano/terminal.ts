/**
 * A minimal terminal emulator for testing full-screen programs. It handles cursor positioning and erasing, and
 * ignores colours.
 */

const ESC = '\u001b';
const PART = new RegExp(`${ESC}\\[([?\\d;]*)([A-Za-z])|([^${ESC}]+)`, 'gu');

export interface RenderedScreen {
  /** The screen's lines, without trailing spaces. */
  readonly rows: readonly string[];
  /** Row and column, counted from 0. */
  readonly cursor: readonly [number, number];
}

/** Renders the screen after `output`. Text before the last switch to the alternate screen is ignored. */
export function renderScreen(output: string, columns: number, rowCount: number): RenderedScreen {
  const rows = Array.from({ length: rowCount }, () => '');
  let [row, column] = [0, 0];
  const own = output.slice(output.lastIndexOf(`${ESC}[?1049h`));
  for (const [, parameter = '', final, text] of own.matchAll(PART)) {
    const [first = 1, second = 1] = parameter.split(';').map((part) => Number(part) || 1);
    if (final === 'H') [row, column] = [first - 1, second - 1];
    else if (final === 'J') rows.fill('');
    else if (final === 'K') rows[row] = (rows[row] ?? '').slice(0, column);
    else if (text !== undefined) {
      const line = (rows[row] ?? '').padEnd(column);
      rows[row] = (line.slice(0, column) + text + line.slice(column + text.length)).slice(0, columns);
      column += text.length;
    }
  }
  return { rows: rows.map((line) => line.trimEnd()), cursor: [row, column] };
}
