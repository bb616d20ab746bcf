/**
 * Compares the stdout or stderr of a command recorded on real ZFS with the simulator's. Fields named `shown…` hold
 * the simulated side.
 */
import { align } from './align.ts';
import { classifyOutput } from './classify-output.ts';
import type { GuidPairs } from './guid-pairs.ts';
import { hasSameGaps, hasSameShape, hasSameTrailingSpace, type LinePair } from './table-shape.ts';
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

function wrongShapes(pairs: readonly LinePair[]): Set<RecordedLine> {
  const tables = new Map<number, LinePair[]>();
  for (const pair of pairs) {
    const { table } = pair.line;
    if (table !== undefined) tables.set(table, [...(tables.get(table) ?? []), pair]);
  }
  const wrong = [...tables.values()].filter((table) => !hasSameShape(table)).flat();
  const differing = wrong.filter(({ line, shownText }) => !hasSameGaps(line, shownText));
  return new Set(differing.map(({ line }) => line));
}

function hasSameSpace(pair: LinePair): boolean {
  if (pair.line.table === undefined) return hasSameGaps(pair.line, pair.shownText);
  return hasSameTrailingSpace(pair.line, pair.shownText);
}

/** Compares line by line, and records the pairs of recorded and simulated GUIDs in `guids`. */
export function compareOutput(
  command: string,
  recordedText: string,
  shownText: string,
  guids: GuidPairs,
): ComparedLine[] {
  const recorded = classifyOutput(command, markMissingLineFeed(recordedText).replace(/\n$/, ''));
  const theirs = linesOf(markMissingLineFeed(recordedText));
  const ours = linesOf(markMissingLineFeed(shownText)).map((text): SimulatedLine => {
    const masked = maskTimestamps(text);
    return { text, masked, words: wordsOf(masked) };
  });
  const lines = recorded.slice(0, theirs.length);
  const aligned = align(lines.length, ours.length, (a, b) => {
    const [line, shown] = [lines[a], ours[b]];
    return line !== undefined && shown !== undefined && hasSameWords(line, shown.words, guids);
  });
  const pairs = aligned.flatMap(({ recorded: a, shown: b }): LinePair[] => {
    const [line, shown] = [lines[a ?? -1], ours[b ?? -1]];
    return line && shown ? [{ line, shownText: shown.masked, shown: shown.words }] : [];
  });
  const misshapen = wrongShapes(pairs);
  const isEqual = (pair: LinePair) =>
    hasSameSpace(pair) && !misshapen.has(pair.line) && guids.pairLines(pair.line.text, pair.shownText);
  const equal = new Set(pairs.filter(isEqual).map(({ line }) => line));
  return aligned.flatMap(({ recorded: a, shown: b }): ComparedLine[] => {
    const line = lines[a ?? -1];
    if (line && equal.has(line)) return [{ mark: '=', text: theirs[a ?? -1] ?? '' }];
    const minus = a === undefined ? [] : [{ mark: '-' as const, text: theirs[a] ?? '' }];
    const plus = b === undefined ? [] : [{ mark: '+' as const, text: ours[b]?.text ?? '' }];
    return [...minus, ...plus];
  });
}
