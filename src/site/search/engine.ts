/** Ranks pages for a query, which may be a word, a question or a pasted error message. */
import { type Contents, contentsOf, createFit } from './fit.ts';
import type { SearchIndex, SearchPage } from './index-file.ts';
import { bestPassage, type Passage } from './passage.ts';
import { containsPhrase, createPhraseMatcher, labelsOf, textsOf, wordingOf } from './phrase.ts';
import { parseQuery, withoutValues } from './query.ts';
import { type Evidence, rank } from './ranking.ts';
import { createVocabulary, isMeaningful, type Word } from './vocabulary.ts';
import { createWordIndex } from './word-index.ts';

export interface Hit {
  readonly page: SearchPage;
  /** Whether the page matches only a part of the query. If the first hit is weak, all are. */
  readonly isWeak: boolean;
  readonly passage: () => Passage;
}

const CLAUSE_END = /[:,.!?]\s|\s-\s/;

export function createSearch(index: SearchIndex): (query: string) => readonly Hit[] {
  const vocabulary = createVocabulary(index);
  const wordIndex = createWordIndex(index, vocabulary);
  const saysRemove = (words: readonly Word[]): boolean =>
    words.some(({ meaning }) => meaning === vocabulary.word('remove').meaning);
  const pages = index.pages.map((page) => ({
    page,
    wording: wordingOf(page, vocabulary),
    contents: contentsOf(page, vocabulary, wordIndex),
    isDestructive: page.kind === 'guide' && saysRemove(vocabulary.words(page.title)),
  }));
  const guideSubjects = new Set(
    pages.flatMap(({ page, contents }) =>
      page.kind === 'guide' ? contents.title.map(({ meaning }) => meaning) : [],
    ),
  );

  /** "Remove a failed disk from a node" has every word of "Remove a dead node", but is about a disk. */
  function removalOf(words: readonly Word[], { topic }: Contents): Evidence['removal'] {
    if (!saysRemove(words)) return 'not-asked';
    const hasOtherSubject = words.some(({ meaning }) => guideSubjects.has(meaning) && !topic.has(meaning));
    return hasOtherSubject ? 'other-subject' : 'asked';
  }

  /** Keeps unknown words, which show that the course lacks the topic, unless they are part of an id or a path. */
  function searchWords(text: string): readonly Word[] {
    const typed = vocabulary.words(text);
    const fixed = new Set(vocabulary.words(withoutValues(text)));
    return (typed.some(isMeaningful) ? typed.filter(isMeaningful) : typed).flatMap((word) => {
      const known = wordIndex.knownWords(word);
      return known.length === 0 && fixed.has(word) ? [word] : known;
    });
  }

  const quotes = (page: SearchPage, phrase: readonly Word[]): boolean =>
    [...labelsOf(page), ...textsOf(page)].some((text) => containsPhrase(vocabulary.words(text), phrase));

  return (input) => {
    const { text, quotations } = parseQuery(input);
    const quoted = quotations.map(vocabulary.words).filter(({ length }) => length > 0);
    const words = searchWords(text);
    const matches = [...new Map(words.map((word) => [word.meaning, word])).values()].map(wordIndex.match);
    const scored = [...matches, ...wordIndex.matchPairs(words).map((scores) => ({ scores, weight: 1 }))];
    const fitOf = createFit(matches);
    const clauses = text.split(CLAUSE_END).map((clause) => vocabulary.words(withoutValues(clause)));
    const phraseIn = createPhraseMatcher(clauses.filter(({ length }) => length > 0));
    const evidence = pages.flatMap(({ page, wording, contents, isDestructive }, id): Evidence[] => {
      const wordScore = scored.reduce((sum, { scores, weight }) => sum + weight * (scores.get(id) ?? 0), 0);
      if (wordScore === 0) return [];
      const isQuoted = quoted.length > 0 && quoted.every((phrase) => quotes(page, phrase));
      const removal = isDestructive ? removalOf(words, contents) : undefined;
      return [{ page, wordScore, isQuoted, removal, fit: fitOf(contents, id), phrase: phraseIn(wording) }];
    });
    const found = matches.map(({ forms }) => forms);
    const ranked = rank(evidence);
    return ranked.map(({ page, isWeak }) => ({
      page,
      isWeak: isWeak || ranked[0]?.isWeak === true,
      passage: () => bestPassage(page, found, vocabulary),
    }));
  };
}
