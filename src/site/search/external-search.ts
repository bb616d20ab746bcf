/** Chooses where a query can go beyond the course: a chapter of the admin guide, and the words for the forum. */
import type { Chapter } from '../how-to/upstream-links.ts';
import type { SearchIndex } from './index-file.ts';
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

/**
 * Each announces a credential. Its value may be ordinary words, so a match includes all that follows. A plain "token"
 * or "key" is Corosync's or SSH's.
 */
const CREDENTIALS = [
  /(?<=(?:passw|passphrase|kennwort|secret|sshpass)\p{L}*)\P{L}.*/isu, // PBS_PASSWORD=…, the password is …
  /(?<=\b(?:pass|pwd?|pin|psk|bearer|api.?key|api.?token))\b.*/is, // pass=…, API key …
  /(?<!\S)(?:-[puw]|--?(?:user|token|key)).*/is, // mysql -p…, curl --token …
  /(?<!\S)\S*(?:user|username|login|token|key)["']?\s*[:=].*/is, // {"token": …}
];
/** A setting such as `user=anna`, with a value in quotation marks or up to the next space. */
const SETTING = /\S*=\s*(?:"[^"]*"?|'[^']*'?|\S*)/g;
/** An error code or a version, such as `13` or `8.4`. */
const SHORT_NUMBER = /^\d\d?(?:\.\d\d?)?$/;

const wordsOf = (pieces: readonly string[]): readonly string[] =>
  pieces
    .flatMap((piece) => piece.split(/[()[\]]/))
    .map((piece) => piece.replaceAll(OUTER_PUNCTUATION, ''))
    .filter((piece) => piece !== '');

/** Of a path, only the file's name stays: /etc/pve/storage.cfg becomes storage.cfg. */
const piecesOf = (text: string): readonly string[] =>
  text.split(/\s+/).map((piece) => piece.replace(/^.*\/.*\//, ''));

/** Returns the query's words without the values that look private. */
function publicWords(query: string): readonly string[] {
  const text = withoutLogPrefixes(query).replaceAll(HOST_NAME, '');
  return wordsOf(piecesOf(text).filter((piece) => !PRIVATE_VALUES.some((pattern) => pattern.test(piece))));
}

const spellingOf = (word: string): string => word.toLowerCase().replaceAll('’', "'");

/**
 * Returns a function that picks a query's words for the forum. No pattern can recognise every secret, so it keeps only
 * words that the course itself has published, and none that follow a word such as "password".
 */
export function createForumWords({
  pages,
  synonyms,
  stopWords,
  incidentals,
  messageSigns,
  chapters = [],
}: SearchIndex): (query: string) => string {
  const texts = [
    ...pages.flatMap(({ title, terms, sections }) => [title, ...terms, ...sections.map(({ text }) => text)]),
    ...[...synonyms, stopWords, incidentals?.names ?? [], ...Object.values(messageSigns ?? {})].flat(),
    ...chapters.map(({ words }) => words),
  ];
  const distinct = [...new Set(texts.join(' ').split(/\s+/))].join(' ');
  const published = new Set(wordsOf(piecesOf(distinct)).map(spellingOf));
  return (query) =>
    publicWords(
      [...CREDENTIALS, SETTING].reduce((rest, part) => rest.replace(part, ''), withoutLogPrefixes(query)),
    )
      .filter((word) => SHORT_NUMBER.test(word) || published.has(spellingOf(word)))
      .slice(0, FORUM_WORDS_MAX)
      .join(' ');
}

/** Returns the first chapter that has one of the query's words. */
export function chapterFor(query: string, chapters: readonly Chapter[]): Chapter | undefined {
  const typed = publicWords(query).flatMap((piece) => piece.toLowerCase().split(/[^\p{L}\p{N}]+/u));
  const isAsked = (word: string): boolean =>
    typed.some((one) => (word.length >= PREFIX_LENGTH_MIN ? one.startsWith(word) : one === word));
  return chapters.find(({ words }) => words.split(', ').some(isAsked));
}
