/** Ranks pages for a query, which may be a word, a question or a pasted error message. */
import { MESSAGES_SLUG } from '../how-to/messages.ts';
import { contentsOf, createFit } from './fit.ts';
import { createSubjectFilter } from './incidental.ts';
import type { SearchIndex, SearchPage } from './index-file.ts';
import { createMessageReader } from './message.ts';
import { bestPassage, PAGE_TOP, type Passage } from './passage.ts';
import { containsPhrase, createPhraseMatcher, labelsOf, textsOf, wordingOf } from './phrase.ts';
import { parseQuery, withoutValues } from './query.ts';
import { type Evidence, rank } from './ranking.ts';
import { createVocabulary, isMeaningful, type Vocabulary, type Word } from './vocabulary.ts';
import { createWordIndex, type WordMatch } from './word-index.ts';

export interface Hit {
  readonly page: SearchPage;
  /** Whether the page matches only a part of the query. If the first hit is weak, all are. */
  readonly isWeak: boolean;
  /** Set if the query is a message that no page has. The list of error messages then follows the weak hits. */
  readonly isUnknownMessage: boolean;
  readonly passage: () => Passage;
}

/** Without a good match, only so many pages that are near the query are listed. */
const NEAR_HITS_MAX = 5;
const CLAUSE_END = /[:,.!?]\s|\s-\s/;
/** Incidental words raise the score of a page by this share, but never make it fit. */
const INCIDENTAL_WEIGHT = 0.5;
/** A question with so many of the course's topics has named its subject. Its other words mostly tell the story. */
const STORY_TOPIC_WORDS_MIN = 3;
const STORY_WEIGHT = 0.4;

/** A message about a rarer kind of volume, such as cloud-init, does not answer the same message about a disk. */
function isOtherVolume(label: string, asked: string): boolean {
  const kind = asked && parseQuery(label).volumeKinds;
  return kind !== '' && !kind.includes('disk') && !asked.includes(kind);
}

export function createSearch(index: SearchIndex): (query: string) => readonly Hit[] {
  const vocabulary = createVocabulary(index);
  const wordIndex = createWordIndex(index, vocabulary);
  const { isName, subjectOf } = createSubjectFilter(vocabulary, index.incidentals);
  const messages = createMessageReader(vocabulary, index.messageSigns, index.purposeSigns);
  const means =
    (written: string) =>
    ({ meaning }: Word): boolean =>
      meaning === vocabulary.word(written).meaning;
  const pages = index.pages.map((page) => ({
    page,
    wording: wordingOf(page, vocabulary),
    contents: contentsOf(page, vocabulary, wordIndex),
    isDestructive: page.kind === 'guide' && vocabulary.words(page.title).some(means('remove')),
  }));
  const messageList = index.pages.filter(({ path }) => path === `${MESSAGES_SLUG}/`);
  const guideSubjects = new Set(
    pages.flatMap(({ page, contents }) =>
      page.kind === 'guide' ? contents.title.map(({ meaning }) => meaning) : [],
    ),
  );

  /** "Node in the cluster" says no more than "node". */
  function withoutImplied(words: readonly Word[]): readonly Word[] {
    return words.length > 2 && words.some(means('node'))
      ? words.filter((word) => !means('cluster')(word))
      : words;
  }

  /** Keeps unknown words, which show that the course lacks the topic, unless they are part of an id or a path. */
  function searchWords(typed: readonly Word[], text: string): readonly Word[] {
    const fixed = new Set(vocabulary.words(withoutValues(text)));
    return (typed.some(isMeaningful) ? typed.filter(isMeaningful) : typed).flatMap((word) => {
      const known = isName(word) ? [word] : wordIndex.knownWords(word);
      return known.length === 0 && fixed.has(word) ? [word] : known;
    });
  }

  /** A message about a guest's disk is seldom about disks, but a rarer kind of volume does name the subject. */
  function wordsOf(text: string, volumeKinds: string, read: Vocabulary['words']) {
    const typed = vocabulary.words(text);
    const kinds = vocabulary.words(volumeKinds);
    const subject = [...subjectOf(read(text)), ...kinds.filter((kind) => !means('disk')(kind))];
    return {
      words: withoutImplied(searchWords(subject, text)),
      incidental: [...new Set([...typed, ...kinds])].filter((word) => !subject.includes(word)),
    };
  }

  const quotes = (page: SearchPage, phrase: readonly Word[]): boolean =>
    [...labelsOf(page), ...textsOf(page)].some((text) => containsPhrase(vocabulary.words(text), phrase));

  function matchesOf(words: readonly Word[], isQuestion: boolean): readonly WordMatch[] {
    const distinct = [...new Map(words.map((word) => [word.meaning, word])).values()];
    const isStory = isQuestion && distinct.filter(wordIndex.isTopic).length >= STORY_TOPIC_WORDS_MIN;
    const isAside = (word: Word): boolean => isStory && !wordIndex.isTopic(word) && !isName(word);
    return distinct.map((word) => wordIndex.match(word, isAside(word) ? STORY_WEIGHT : 1));
  }

  return (input) => {
    const { typed, text, volumeKinds, quotations } = parseQuery(input);
    const form = messages.formOf(typed);
    const read = form === 'ending-only' ? vocabulary.words : messages.subjectWords;
    const quoted = quotations.map(vocabulary.words).filter(({ length }) => length > 0);
    const purpose = form === 'own-words' || form === 'maybe-printed' ? messages.purposeOf(text) : 'task';
    // To a reader, "replication does not work" and "replication exit code 255" both mean that replication failed.
    const { words, incidental } = wordsOf(purpose === 'failure' ? `${text} failed` : text, volumeKinds, read);
    const matches = matchesOf(words, form === 'own-words');
    const scored = [
      ...matches,
      ...incidental.map((word) => wordIndex.match(word, INCIDENTAL_WEIGHT)),
      ...wordIndex.matchPairs(words).map((scores) => ({ scores, weight: 1 })),
    ];
    const fitOf = createFit(matches);
    const fixed = text.split(CLAUSE_END).map(withoutValues);
    // An ending may span two clauses, as "failed: exit code 255" does.
    const unread = [...read(fixed.join(' '))];
    const clauses = fixed.map((clause) => unread.splice(0, vocabulary.words(clause).length));
    const phraseIn = createPhraseMatcher(
      clauses.filter(({ length }) => length > 0),
      (label) => (isOtherVolume(label, volumeKinds) ? 'different' : messages.compareFiles(label, typed)),
    );
    const evidence = pages.flatMap(({ page, wording, contents, isDestructive }, id): Evidence[] => {
      const wordScore = scored.reduce((sum, { scores, weight }) => sum + weight * (scores.get(id) ?? 0), 0);
      if (wordScore === 0) return [];
      const isQuoted = quoted.length > 0 && quoted.every((phrase) => quotes(page, phrase));
      const hasOtherSubject = words.some(
        ({ meaning }) => guideSubjects.has(meaning) && !contents.topic.has(meaning),
      );
      const fit = fitOf(contents, id);
      const phrase = phraseIn(wording, fit.title > 0);
      return [{ page, wordScore, isQuoted, isDestructive, hasOtherSubject, fit, phrase }];
    });
    const found = matches.map(({ forms }) => forms);
    const causeIn = (page: SearchPage): string | undefined =>
      Object.entries(page.causes ?? {})
        .map(([title, cause]) => {
          const entry = { ...page, kind: 'message', title, terms: [], sections: [] } as const;
          return { cause, ...phraseIn(wordingOf(entry, vocabulary), true) };
        })
        .filter(({ inLabel }) => inLabel > 0)
        .sort((a, b) => b.inWholeLabel - a.inWholeLabel || b.inLabel - a.inLabel)[0]?.cause;
    const asksToRemove = words.some(means('remove'));
    const ranked = rank(evidence, { form, purpose, asksToRemove, isSingleWord: matches.length === 1 });
    const isAnswered = ranked[0]?.isWeak === false;
    const isUnknownMessage = !isAnswered && (form === 'printed' || form === 'ending-only');
    const list = isUnknownMessage ? messageList.map((page) => ({ page, isWeak: true })) : [];
    const near = ranked.filter(({ page }) => !list.some((one) => one.page === page));
    const hits = isAnswered ? ranked : [...near.slice(0, NEAR_HITS_MAX), ...list];
    return hits.map((hit) => {
      const { page } = hit;
      const isWeak = hit.isWeak || !isAnswered;
      // The list of messages has destructive procedures, which a few shared words must not lead into.
      const marked = isWeak && page.kind === 'message' ? [] : found;
      const passage = (): Passage =>
        isWeak && messageList.includes(page)
          ? PAGE_TOP
          : bestPassage({ ...page, description: causeIn(page) ?? page.description }, marked, vocabulary);
      return { page, isUnknownMessage, isWeak, passage };
    });
  };
}
