import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { redraw, type ShownLine } from '#widgets/workbench/terminal/edit-line.ts';

const ESC = String.fromCharCode(27);
const TOKEN = new RegExp(`${ESC}\\[(\\d*)([ACJ])|[\\s\\S]`, 'g');

/**
 * A minimal terminal for line editing: wrapping (deferred at the right edge), CR, LF, cursor up and right, and erase.
 */
class Grid {
  rows: string[] = [''];
  row = 0;
  column = 0;
  readonly #columns: number;
  constructor(columns: number) {
    this.#columns = columns;
  }
  write(text: string): void {
    for (const [token, count, final] of text.matchAll(TOKEN)) {
      const n = Number(count || '1');
      if (final === 'A') this.row -= n;
      else if (final === 'C') this.column = Math.min(this.column, this.#columns - 1) + n;
      else if (final === 'J') this.#eraseBelow();
      else if (token === '\r') this.column = 0;
      else if (token === '\n') this.#down();
      else this.#put(token);
    }
  }
  #down(): void {
    this.row++;
    this.rows[this.row] ??= '';
  }
  #put(character: string): void {
    if (this.column === this.#columns) {
      this.column = 0;
      this.#down();
    }
    const line = (this.rows[this.row] ?? '').padEnd(this.column);
    this.rows[this.row] = line.slice(0, this.column) + character + line.slice(this.column + 1);
    this.column++;
  }
  #eraseBelow(): void {
    this.rows.length = this.row + 1;
    this.rows[this.row] = (this.rows[this.row] ?? '').slice(0, this.column);
  }
}

const shown = fc
  .string({ minLength: 0, maxLength: 70, unit: fc.constantFrom('a', 'b', '-', ' ') })
  .chain((text) => fc.record({ text: fc.constant(text), cursor: fc.integer({ min: 0, max: text.length }) }));

describe('redraw', () => {
  it('shows the new line and cursor position, whatever was shown before', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 19 }),
        fc.array(shown, { minLength: 1, maxLength: 8 }),
        (startColumn, lines) => {
          const columns = 20;
          const grid = new Grid(columns);
          const prompt = '>'.repeat(startColumn);
          grid.write(prompt);
          let before: ShownLine = { text: '', cursor: 0 };
          for (const after of lines) {
            grid.write(redraw(startColumn, columns, before, after));
            before = after;
            const all = prompt + after.text;
            const rows = Array.from({ length: Math.max(1, Math.ceil(all.length / columns)) }, (_, at) =>
              all.slice(at * columns, (at + 1) * columns),
            );
            expect(grid.rows.join('\n').trimEnd()).toBe(rows.join('\n').trimEnd());
            expect(grid.row * columns + grid.column).toBe(startColumn + after.cursor);
          }
        },
      ),
    );
  });
});
