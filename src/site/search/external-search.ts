/** Chooses where a query can go beyond the course: a chapter of the admin guide, and the words for the forum. */
import type { Chapter } from '../how-to/hand-on.ts';
import { withoutLogPrefixes } from './query.ts';

/** A word of this length also counts as the start of another, as in "backups" or "Netzwerkfehler". */
const PREFIX_LENGTH_MIN = 5;
/** The forum finds only threads that have every word. */
const FORUM_WORDS_MAX = 12;
/** Words that differ between clusters, and may be private. */
const PRIVATE_VALUES = [
  /\d[.:]\d+[.:]|::|@/, // 192.0.2.5, 2001:db8::1, root@north
  /(?<![a-z\d])\d{3}|\d{5}/i, // The id 100, but not the driver e1000e
  /^\W*['‘][^./]+['’]\W*$/, // 'payroll', but not the file 'storage.cfg'
  /\w\.[\w-]+\.\w|\.(?:lan|local|com|net|org|[a-z]{2})\W*$/i, // pbs.example.org, example.de
];
/** The name in `on host: payroll-1`. A digit or a hyphen shows that it is no ordinary word. */
const HOST_NAME = /(?<=\b(?:host|node|on):? )[a-z]+[\d-]\S*/gi;
const OUTER_PUNCTUATION = /^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu;

/** Returns the query's words without private values. Of a path, only the file's name stays. */
function publicWords(query: string): readonly string[] {
  return withoutLogPrefixes(query)
    .replaceAll(HOST_NAME, '')
    .split(/\s+/)
    .map((piece) => piece.replace(/\S*\/\S*\//, '')) // /etc/pve/storage.cfg becomes storage.cfg
    .filter((piece) => !PRIVATE_VALUES.some((pattern) => pattern.test(piece)))
    .flatMap((piece) => piece.split(/[()[\]]/))
    .map((piece) => piece.replaceAll(OUTER_PUNCTUATION, ''))
    .filter((piece) => piece !== '');
}

export const forumWords = (query: string): string => publicWords(query).slice(0, FORUM_WORDS_MAX).join(' ');

/** Returns the first chapter that has one of the query's words. */
export function chapterFor(query: string, chapters: readonly Chapter[]): Chapter | undefined {
  const typed = publicWords(query).flatMap((piece) => piece.toLowerCase().split(/[^\p{L}\p{N}]+/u));
  const isAsked = (word: string): boolean =>
    typed.some((one) => (word.length >= PREFIX_LENGTH_MIN ? one.startsWith(word) : one === word));
  return chapters.find(({ words }) => words.split(', ').some(isAsked));
}
