/** Splits output lines into words with their positions, and compares recorded with simulated words. */
import { GUID, MOMENTS } from '../normalise-zfs.ts';
import type { GuidPairs } from './guid-pairs.ts';
import { isSameWord, type Kind, type Row } from './kinds.ts';

export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** The rule for comparing a word: its kind, and a literal prefix and suffix that must match exactly. */
export interface Meaning {
  readonly kind: Kind;
  readonly before: string;
  readonly after: string;
}

export const EXACT: Meaning = { kind: 'exact', before: '', after: '' };

/** A recorded line with its classified words. */
export interface Line {
  readonly text: string;
  readonly words: readonly Word[];
  /** The rule for each word, by position. Words without one must match exactly. */
  readonly meanings: readonly Meaning[];
  readonly row: Row;
  /** The index of the table that the line belongs to. Absent for prose, whose white space must be identical. */
  readonly table?: number;
}

/** Replaces every timestamp with a single word of the same width. */
export function maskMoments(text: string): string {
  return MOMENTS.reduce(
    (result, { pattern }) =>
      result.replace(pattern, (moment) => {
        const blank = moment.endsWith(' ') ? ' ' : '';
        return '<moment>'.padEnd(moment.length - blank.length, '_') + blank;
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
export function inner(text: string, { before, after }: Meaning): string | undefined {
  const fits = text.length > before.length + after.length && text.startsWith(before) && text.endsWith(after);
  return fits ? text.slice(before.length, text.length - after.length) : undefined;
}

function isExactWord(recorded: string, shown: string, guids: GuidPairs): boolean {
  if (recorded === shown) return true;
  const [ours, theirs] = [shown.match(GUID) ?? [], recorded.match(GUID) ?? []];
  if (ours.length !== theirs.length || recorded.replace(GUID, '#') !== shown.replace(GUID, '#')) return false;
  return theirs.every((guid, at) => guids.mayBe(guid, ours[at] ?? ''));
}

function isWord(line: Line, at: number, shown: string, guids: GuidPairs): boolean {
  const recorded = line.words[at]?.text ?? '';
  const meaning = line.meanings[at] ?? EXACT;
  if (meaning.kind === 'exact') return isExactWord(recorded, shown, guids);
  const [a, b] = [inner(recorded, meaning), inner(shown, meaning)];
  return a !== undefined && b !== undefined && isSameWord(meaning.kind, a, b, line.row);
}

/** Whether the words of both lines match within their tolerances. White space is compared separately. */
export function hasSameWords(line: Line, shown: readonly Word[], guids: GuidPairs): boolean {
  return line.words.length === shown.length && shown.every((word, at) => isWord(line, at, word.text, guids));
}
