/** Splits output lines into words with their positions, and compares recorded with simulated words. */
import { GUID, TIMESTAMP_MASKS } from '../normalise-zfs.ts';
import type { GuidPairs } from './guid-pairs.ts';
import { type ComparisonKind, isSameWord, type RowContext } from './kinds.ts';

export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** The rule for comparing a word: its kind, and a literal prefix and suffix that must match exactly. */
export interface WordRule {
  readonly kind: ComparisonKind;
  readonly before: string;
  readonly after: string;
}

export const EXACT: WordRule = { kind: 'exact', before: '', after: '' };

/** A recorded line with its classified words. */
export interface RecordedLine {
  readonly text: string;
  readonly words: readonly Word[];
  /** The rule for each word, by position. Words without one must match exactly. */
  readonly rules: readonly WordRule[];
  readonly row: RowContext;
  /** The index of the table that the line belongs to. Absent for prose, whose white space must be identical. */
  readonly table?: number;
}

/** Replaces every timestamp with a single word of the same width. */
export function maskTimestamps(text: string): string {
  return TIMESTAMP_MASKS.reduce(
    (result, { pattern }) =>
      result.replace(pattern, (timestamp) => {
        const blank = timestamp.endsWith(' ') ? ' ' : '';
        return '<moment>'.padEnd(timestamp.length - blank.length, '_') + blank;
      }),
    text,
  );
}

export function wordsOf(text: string): Word[] {
  return [...text.matchAll(/\S+/g)].map(([word], index, all) => {
    const start = all[index]?.index ?? 0;
    return { text: word, start, end: start + word.length };
  });
}

/** Strips the rule's prefix and suffix from a word. Returns undefined if the word lacks them. */
export function stripAffixes(text: string, { before, after }: WordRule): string | undefined {
  const fits = text.length > before.length + after.length && text.startsWith(before) && text.endsWith(after);
  return fits ? text.slice(before.length, text.length - after.length) : undefined;
}

function isExactWord(recorded: string, simulated: string, guids: GuidPairs): boolean {
  if (recorded === simulated) return true;
  const [simulatedGuids, recordedGuids] = [simulated.match(GUID) ?? [], recorded.match(GUID) ?? []];
  if (
    simulatedGuids.length !== recordedGuids.length ||
    recorded.replace(GUID, '#') !== simulated.replace(GUID, '#')
  )
    return false;
  return recordedGuids.every((guid, at) => guids.canPair(guid, simulatedGuids[at] ?? ''));
}

function matchesWord(line: RecordedLine, at: number, simulated: string, guids: GuidPairs): boolean {
  const recorded = line.words[at]?.text ?? '';
  const rule = line.rules[at] ?? EXACT;
  if (rule.kind === 'exact') return isExactWord(recorded, simulated, guids);
  const [a, b] = [stripAffixes(recorded, rule), stripAffixes(simulated, rule)];
  return a !== undefined && b !== undefined && isSameWord(rule.kind, a, b, line.row);
}

/** Whether the words of both lines match within their tolerances. White space is compared separately. */
export function hasSameWords(line: RecordedLine, simulated: readonly Word[], guids: GuidPairs): boolean {
  return (
    line.words.length === simulated.length &&
    simulated.every((word, at) => matchesWord(line, at, word.text, guids))
  );
}
