/**
 * Compares the column alignment of a recorded and a simulated table whose values may differ in width. A column must
 * have the same alignment in both, and may shift only by as much as the columns before it grew. If all widths are
 * equal, the white space must be identical.
 */
import type { RecordedLine, Word } from './words.ts';

/** A recorded line (`line`), with the text (`shownText`) and words (`shown`) of the matching simulated line. */
export interface LinePair {
  readonly line: RecordedLine;
  readonly shownText: string;
  readonly shown: readonly Word[];
}

/**
 * How many characters a simulated cell's edges are shifted from the recorded ones, and its recorded and simulated
 * (`shownWidth`) widths.
 */
interface Cell {
  readonly leftShift: number;
  readonly rightShift: number;
  readonly recordedWidth: number;
  readonly shownWidth: number;
}

function column(pairs: readonly LinePair[], at: number): Cell[] {
  return pairs.flatMap(({ line, shown: simulatedWords }) => {
    const [a, b] = [line.words[at], simulatedWords[at]];
    if (a === undefined || b === undefined) return [];
    return [
      {
        leftShift: b.start - a.start,
        rightShift: b.end - a.end,
        recordedWidth: a.end - a.start,
        shownWidth: b.end - b.start,
      },
    ];
  });
}

function commonValue(values: readonly number[]): number | undefined {
  return values.every((value) => value === values[0]) ? values[0] : undefined;
}

/**
 * Returns the permitted shifts of the next column, given this column's shift `base`. Empty if its cells do not fit
 * that shift.
 */
function nextShifts(base: number, cells: readonly Cell[]): number[] {
  const widthIncrease =
    Math.max(...cells.map((cell) => cell.shownWidth)) - Math.max(...cells.map((cell) => cell.recordedWidth));
  const right = commonValue(cells.map((cell) => cell.rightShift));
  const left = commonValue(cells.map((cell) => cell.leftShift));
  const flushRight = right !== undefined && (right === base || right === base + widthIncrease) ? [right] : [];
  const flushLeft = left === base ? [base, base + widthIncrease] : [];
  return [...flushRight, ...flushLeft];
}

/** Whether the columns of both tables are aligned in the same way. */
export function hasSameAlignment(pairs: readonly LinePair[]): boolean {
  const columns = Math.max(0, ...pairs.map(({ shown: simulatedWords }) => simulatedWords.length));
  let bases = [0];
  for (let at = 0; at < columns; at++) {
    const cells = column(pairs, at);
    bases = [...new Set(bases.flatMap((base) => nextShifts(base, cells)))];
  }
  return bases.length > 0;
}

/** Whether two lines have identical white space between and around their words. */
export function hasSameGaps(line: RecordedLine, simulatedText: string): boolean {
  return line.text.replace(/\S+/g, '#') === simulatedText.replace(/\S+/g, '#');
}

/** Whether two lines have the same trailing white space. */
export function hasSameTrailingSpace(line: RecordedLine, simulatedText: string): boolean {
  return /\s*$/.exec(line.text)?.[0] === /\s*$/.exec(simulatedText)?.[0];
}
