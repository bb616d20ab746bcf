/** Tells the subject of a query from what it only mentions: names, and routine events that came before the trouble. */
import type { Incidentals } from './index-file.ts';
import { isMeaningful, type Vocabulary, type Word } from './vocabulary.ts';

/** Among fewer other words, a name or an event is part of the subject, as in "install Nextcloud". */
const WORDS_BESIDE_NAME_MIN = 3;
const WORDS_BESIDE_EVENT_MIN = 2;
/** How far before an event its preposition may stand, as in "since the last kernel update". */
const PREPOSITION_DISTANCE_MAX = 4;

export interface SubjectFilter {
  readonly isName: (word: Word) => boolean;
  /** Leaves the incidental words out of a query. */
  readonly subjectOf: (words: readonly Word[]) => readonly Word[];
}

const unlessTooFew = (kept: readonly Word[], all: readonly Word[], minimum: number): readonly Word[] =>
  kept.filter(isMeaningful).length >= minimum ? kept : all;

export function createSubjectFilter(
  vocabulary: Vocabulary,
  { names, events, prepositions }: Incidentals = { names: [], events: [], prepositions: [] },
): SubjectFilter {
  const isAmong = (list: readonly string[], key: 'plain' | 'meaning') => {
    const keys = new Set(list.map((written) => vocabulary.word(written)[key]));
    return (word: Word): boolean => keys.has(word[key]);
  };
  const isName = isAmong(names, 'plain');
  const isEvent = isAmong(events, 'meaning');
  const isPreposition = isAmong(prepositions, 'plain');
  const isEarlierEvent = (word: Word, at: number, words: readonly Word[]): boolean =>
    isEvent(word) && words.slice(Math.max(0, at - PREPOSITION_DISTANCE_MAX), at).some(isPreposition);

  function subjectOf(typed: readonly Word[]): readonly Word[] {
    const present = typed.filter((word, at) => !isEarlierEvent(word, at, typed));
    const words = unlessTooFew(present, typed, WORDS_BESIDE_EVENT_MIN);
    const unnamed = words.filter((word) => !isName(word));
    return unlessTooFew(unnamed, words, WORDS_BESIDE_NAME_MIN);
  }

  return { isName, subjectOf };
}
