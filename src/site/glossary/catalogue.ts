/** Loads the glossary for the site's pages. */
import type { Lang } from '#i18n/language.ts';
import { type GlossaryEntry, parseGlossary } from './entry.ts';

const FILES = import.meta.glob<string>('../../../content/glossary.yaml', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Every term, in the order of the file. */
export const GLOSSARY = parseGlossary(Object.values(FILES)[0] ?? '');

export interface Letter {
  readonly letter: string;
  readonly entries: readonly GlossaryEntry[];
}

/** Returns the letter that a term is listed under. Ä is listed under A. */
function letterOf(term: string): string {
  return term.normalize('NFD').charAt(0).toUpperCase();
}

/** Returns all terms sorted for the language and grouped by first letter. */
export function glossaryByLetter(lang: Lang): readonly Letter[] {
  const order = new Intl.Collator(lang);
  const entries = GLOSSARY.toSorted((a, b) => order.compare(a[lang].term, b[lang].term));
  const letters = [...new Set(entries.map((entry) => letterOf(entry[lang].term)))];
  return letters.map((letter) => ({
    letter,
    entries: entries.filter((entry) => letterOf(entry[lang].term) === letter),
  }));
}
