/** Picks the excerpt of a page that best matches a search query. */
import type { SearchPage, Section } from './index-file.ts';
import { type Vocabulary, WORD } from './vocabulary.ts';

export interface Passage extends Pick<Section, 'anchor' | 'heading'> {
  readonly pieces: readonly { readonly text: string; readonly isFound: boolean }[];
}

/** Leads to the top of a page, without an excerpt. */
export const PAGE_TOP: Passage = { anchor: '', heading: '', pieces: [] };

const WORDS_SHOWN = 30;
const WORDS_BEFORE = 6;

/**
 * Returns the excerpt that contains the most query words, with the matches marked.
 * @param found For each query word, the stems and synonym keys that it matched.
 */
export function bestPassage(
  { kind, description, sections }: SearchPage,
  found: readonly ReadonlySet<string>[],
  vocabulary: Vocabulary,
): Passage {
  const queryWordOf = (written: string) => {
    const { stem, meaning } = vocabulary.word(written);
    return found.findIndex((forms) => forms.has(stem) || forms.has(meaning));
  };
  const countIn = (queryWords: readonly number[]) => new Set(queryWords.filter((index) => index >= 0)).size;

  // Guides are read from the start, so never link to one of their sections.
  const candidates = [{ anchor: '', heading: '', text: description }, ...(kind === 'guide' ? [] : sections)];
  const windows = candidates.flatMap((section) => {
    const words = [...section.text.matchAll(WORD)];
    const queryWords = words.map(([written]) => queryWordOf(written));
    const inHeading = countIn((section.heading.match(WORD) ?? []).map(queryWordOf));
    return queryWords.flatMap((queryWord, index) => {
      if (queryWord < 0 && index > 0) return [];
      const from = Math.max(0, Math.min(index - WORDS_BEFORE, words.length - WORDS_SHOWN));
      const score = countIn(queryWords.slice(from, from + WORDS_SHOWN)) + inHeading / 2;
      return [
        { section, score, start: from > 0 ? words[from]?.index : 0, end: words[from + WORDS_SHOWN]?.index },
      ];
    });
  });
  const [best] = windows.sort((one, other) => other.score - one.score);
  if (!best) return PAGE_TOP;
  const { section, start, end } = best;
  const text = `${start ? '… ' : ''}${section.text.slice(start, end)}${end ? '…' : ''}`;
  const pieces = text
    .split(new RegExp(`(${WORD.source})`, WORD.flags))
    .map((piece, index) => ({ text: piece, isFound: index % 2 === 1 && queryWordOf(piece) >= 0 }));
  return { anchor: section.anchor, heading: section.heading, pieces };
}
