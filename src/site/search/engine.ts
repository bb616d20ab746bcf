/** Ranks pages for a query, which may be a word, a question or a pasted error message. */
import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch';
import type { PageKind, SearchIndex, SearchPage } from './index-file.ts';
import { bestPassage, type Passage } from './passage.ts';
import { createVocabulary, type Word } from './vocabulary.ts';

export interface Hit {
  readonly page: SearchPage;
  readonly passage: () => Passage;
}

const FIELD_WEIGHTS = { title: 3, terms: 2.5, description: 1.2, headings: 1.2, text: 1 };
const KIND_WEIGHTS: Readonly<Record<PageKind, number>> = {
  guide: 1.3,
  lesson: 1.1,
  page: 0.9,
  drill: 0.8,
  lab: 0.7,
  term: 0.7,
};
const SYNONYM_WEIGHT = 0.85;
const PREFIX_WEIGHT = 0.5;
const PAIR_WEIGHT = 1.5;
const QUOTE_WEIGHT = 2;
const QUOTE_WORDS_MIN = 3;
/** A page must match this share of the query words that occur in the index. */
const COVERAGE_MIN = 0.5;
/** Pages that score below this share of the best score are dropped, because they only mention the words in passing. */
const SCORE_SHARE_MIN = 0.1;
const QUERY_LENGTH_MAX = 400;
/** The minimum length of a prefix or a part of a compound word. Shorter ones match too many unrelated words. */
const PART_LENGTH_MIN = 4;

const isMeaningful = ({ isStopWord, plain }: Word) => !isStopWord && !/^\d+$/.test(plain);

/**
 * Returns an order-independent key for each pair of neighbouring words: "remove a node" and "node removal" give the
 * same pair.
 */
function pairsOf(words: readonly Word[]): readonly string[] {
  const meanings = words.filter(isMeaningful).map(({ meaning }) => meaning);
  return meanings.slice(1).map((meaning, index) => [meanings[index], meaning].sort().join('+'));
}

/** Whether either phrase contains the other word for word, as with a pasted error message. */
function isQuote(one: readonly Word[], other: readonly Word[]): boolean {
  const [a = '', b = ''] = [one, other].map((words) => ` ${words.map(({ plain }) => plain).join(' ')} `);
  return Math.min(one.length, other.length) >= QUOTE_WORDS_MIN && (a.includes(b) || b.includes(a));
}

export function createSearch(index: SearchIndex): (query: string) => readonly Hit[] {
  const vocabulary = createVocabulary(index);
  const tokens = (...texts: readonly string[]) =>
    vocabulary
      .words(texts.join(' '))
      .flatMap(({ stem, meaning }) => (stem === meaning ? [stem] : [stem, meaning]))
      .join(' ');
  const engine = new MiniSearch({
    fields: [...Object.keys(FIELD_WEIGHTS), 'pairs'],
    tokenize: (text) => text.split(' '),
    searchOptions: { fields: Object.keys(FIELD_WEIGHTS), boost: FIELD_WEIGHTS },
  });
  engine.addAll(
    index.pages.map(({ title, description, terms, sections }, id) => {
      const headings = sections.map(({ heading }) => heading);
      const phrases = [title, description, ...terms, ...headings];
      return {
        id,
        title: tokens(title),
        terms: tokens(...terms),
        description: tokens(description),
        headings: tokens(...headings),
        text: tokens(...sections.map(({ text }) => text)),
        pairs: [...new Set(phrases.flatMap((phrase) => pairsOf(vocabulary.words(phrase))))].join(' '),
      };
    }),
  );

  const find = (token: string, weight = 1, options: SearchOptions = {}): SearchResult[] =>
    engine.search(token, options).map((result) => ({ ...result, score: result.score * weight }));
  const isKnown = ({ meaning }: Word) => find(meaning).length > 0;

  /** Maps a typed word to indexed words: "Plattentausch" becomes "Platten Tausch", and "qourum" becomes "quorum". */
  function knownWords(word: Word): readonly Word[] {
    if (matchesOf(word).length > 0) return [word];
    for (let end = word.plain.length - PART_LENGTH_MIN; end >= PART_LENGTH_MIN; end--) {
      const parts = [word.plain.slice(0, end), word.plain.slice(end)].map(vocabulary.word);
      if (parts.every((part) => isMeaningful(part) && isKnown(part))) return parts;
    }
    return vocabulary.similarTo(word).filter(isKnown).slice(0, 1);
  }

  function matchesOf(word: Word): readonly SearchResult[] {
    const exact = [...find(word.stem), ...find(word.meaning, SYNONYM_WEIGHT)];
    const canBePart = word.stem.length >= PART_LENGTH_MIN || exact.length === 0;
    return [...exact, ...(canBePart ? find(word.stem, PREFIX_WEIGHT, { prefix: true }) : [])];
  }

  return (query) => {
    const typed = vocabulary.words(query.slice(0, QUERY_LENGTH_MAX));
    const words = (typed.some(isMeaningful) ? typed.filter(isMeaningful) : typed).flatMap(knownWords);
    const distinct = [...new Map(words.map((word) => [word.meaning, word])).values()];
    const matches = distinct.map(matchesOf);
    const scores = matches.map(bestScores);
    const pairs = [...new Set(pairsOf(words))].map((pair) =>
      bestScores(find(pair, PAIR_WEIGHT, { fields: ['pairs'] })),
    );
    const found = matches.map((results) => new Set(results.flatMap(({ terms }) => terms)));
    const ranked = index.pages
      .map((page, id) => {
        const coverage = scores.filter((score) => score.has(id)).length / scores.length;
        const sum = [...scores, ...pairs].reduce((all, score) => all + (score.get(id) ?? 0), 0);
        const isQuoted = [page.title, ...page.terms].some((term) => isQuote(typed, vocabulary.words(term)));
        return {
          page,
          coverage,
          score: sum * coverage * KIND_WEIGHTS[page.kind] * (isQuoted ? QUOTE_WEIGHT : 1),
        };
      })
      .filter(({ coverage }) => coverage >= COVERAGE_MIN)
      .sort((one, other) => other.score - one.score);
    return ranked
      .filter(({ score }) => score >= SCORE_SHARE_MIN * (ranked[0]?.score ?? 0))
      .map(({ page }) => ({ page, passage: () => bestPassage(page, found, vocabulary) }));
  };
}

/** The best score by page id, so that a word counts once, in its best form. */
function bestScores(results: readonly SearchResult[]): ReadonlyMap<number, number> {
  return new Map(results.toSorted((a, b) => a.score - b.score).map(({ id, score }) => [id, score]));
}
