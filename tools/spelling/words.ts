/** The spell checker's custom word lists: one per language, one word per line, sorted by code point. */
import { readFileSync } from 'node:fs';
import type { Lang } from '#i18n/language.ts';

/** Path of a language's list from the root of the repository. */
export function wordListPath(lang: Lang): string {
  return `content/words.${lang}.txt`;
}

/** Returns the words that are out of order or duplicated. */
export function outOfOrder(text: string): readonly string[] {
  const words = text.trimEnd().split('\n');
  return words.filter((word, at) => at > 0 && (words[at - 1] ?? '') >= word);
}

/** Returns an error message for each misplaced or duplicate word in a language's list. */
export function wordListProblems(lang: Lang): readonly string[] {
  const path = wordListPath(lang);
  return outOfOrder(readFileSync(path, 'utf8')).map(
    (word) => `${path}: '${word}' is out of order or listed twice; run LC_ALL=C sort -u -o ${path} ${path}`,
  );
}
