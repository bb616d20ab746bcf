/**
 * Compares the stdout or stderr of a command recorded on real ZFS with the simulator's. Fields named `shown…` hold
 * the simulated side.
 */
import { align } from './align.ts';
import { classifyOutput } from './classify-output.ts';
import type { GuidPairs } from './guid-pairs.ts';
import { hasSameAlignment, hasSameGaps, hasSameTrailingSpace, type LinePair } from './table-shape.ts';
import { hasSameWords, maskTimestamps, type RecordedLine, wordsOf } from './words.ts';

/** A line of the comparison: `=` in both, `-` recorded only, `+` simulated only. */
export interface ComparedLine {
  readonly mark: '=' | '-' | '+';
  readonly text: string;
}

interface SimulatedLine {
  readonly text: string;
  readonly masked: string;
  readonly words: ReturnType<typeof wordsOf>;
}

function linesOf(text: string): string[] {
  return text === '' ? [] : text.replace(/\n$/, '').split('\n');
}

/** Appends a marker line if the text lacks a final line feed, as diff does. */
function markMissingLineFeed(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n\\ no line feed at the end`;
}

function misalignedTableLines(pairs: readonly LinePair[]): Set<RecordedLine> {
  const tables = new Map<number, LinePair[]>();
  for (const pair of pairs) {
    const { table } = pair.line;
    if (table !== undefined) tables.set(table, [...(tables.get(table) ?? []), pair]);
  }
  const wrong = [...tables.values()].filter((table) => !hasSameAlignment(table)).flat();
  const differing = wrong.filter(({ line, shownText: simulatedText }) => !hasSameGaps(line, simulatedText));
  return new Set(differing.map(({ line }) => line));
}

function hasSameWhiteSpace(pair: LinePair): boolean {
  if (pair.line.table === undefined) return hasSameGaps(pair.line, pair.shownText);
  return hasSameTrailingSpace(pair.line, pair.shownText);
}

/** Compares line by line, and records the pairs of recorded and simulated GUIDs in `guids`. */
export function compareOutput(
  command: string,
  recordedText: string,
  simulatedText: string,
  guids: GuidPairs,
): ComparedLine[] {
  const recorded = classifyOutput(command, markMissingLineFeed(recordedText).replace(/\n$/, ''));
  const recordedLines = linesOf(markMissingLineFeed(recordedText));
  const simulatedLines = linesOf(markMissingLineFeed(simulatedText)).map((text): SimulatedLine => {
    const masked = maskTimestamps(text);
    return { text, masked, words: wordsOf(masked) };
  });
  const lines = recorded.slice(0, recordedLines.length);
  const aligned = align(lines.length, simulatedLines.length, (a, b) => {
    const [line, simulated] = [lines[a], simulatedLines[b]];
    return line !== undefined && simulated !== undefined && hasSameWords(line, simulated.words, guids);
  });
  const pairs = aligned.flatMap(({ recorded: a, shown: b }): LinePair[] => {
    const [line, simulated] = [lines[a ?? -1], simulatedLines[b ?? -1]];
    return line && simulated ? [{ line, shownText: simulated.masked, shown: simulated.words }] : [];
  });
  const misaligned = misalignedTableLines(pairs);
  const isEqual = (pair: LinePair) =>
    hasSameWhiteSpace(pair) && !misaligned.has(pair.line) && guids.pairLines(pair.line.text, pair.shownText);
  const equal = new Set(pairs.filter(isEqual).map(({ line }) => line));
  return aligned.flatMap(({ recorded: a, shown: b }): ComparedLine[] => {
    const line = lines[a ?? -1];
    if (line && equal.has(line)) return [{ mark: '=', text: recordedLines[a ?? -1] ?? '' }];
    const minus = a === undefined ? [] : [{ mark: '-' as const, text: recordedLines[a] ?? '' }];
    const plus = b === undefined ? [] : [{ mark: '+' as const, text: simulatedLines[b]?.text ?? '' }];
    return [...minus, ...plus];
  });
}
