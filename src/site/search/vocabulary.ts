/** Reduces words to what the search compares: their stem, and the meaning that synonyms share. */
import { stemmer as english } from '@orama/stemmers/english';
import { stemmer as german } from '@orama/stemmers/german';
import SearchableMap from 'minisearch/SearchableMap';
import type { Lang } from '#i18n/language.ts';
import type { SearchIndex } from './index-file.ts';

const STEMMERS: Readonly<Record<Lang, (word: string) => string>> = { de: german, en: english };

/** "Shut down" and "back up" count as one word each, because their parts mean something else. */
export const WORD = /(?:shut|shutting|power) down\b|back up\b|[\p{L}\p{N}]+(?:['’]\p{L}+)?/giu;

/** Normalises a word to lower case without accents or punctuation, so that ä, ae and a all match. */
const plain = (word: string): string =>
  word
    .toLowerCase()
    .normalize('NFD')
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
    .replaceAll('ß', 'ss')
    .replaceAll(/([aou])e(?=\p{L}{2})/gu, '$1');

export interface Word {
  readonly plain: string;
  readonly stem: string;
  /** A key that all synonyms share. For a word without synonyms, it is the stem. */
  readonly meaning: string;
  readonly isStopWord: boolean;
}

export const isMeaningful = ({ isStopWord, plain }: Word): boolean => !isStopWord && !/^\d+$/.test(plain);

export interface Vocabulary {
  readonly word: (written: string) => Word;
  readonly words: (text: string) => readonly Word[];
  /** Returns the previously seen words that differ from `word` only by a typo, closest first. */
  readonly similarTo: (word: Word) => readonly Word[];
}

const sortedLetters = (word: string): string => [...word].sort().join('');

/** Swapped letters count as one typo. More tolerance would turn words that the course lacks into words that it has. */
function isTypo(typed: string, word: string, distance: number): boolean {
  if (typed[0] !== word[0] || typed.length < 4) return false;
  if (sortedLetters(typed) === sortedLetters(word)) return true;
  return distance === 1 ? word.length >= 6 : typed.length >= 10;
}

export function createVocabulary({ lang, synonyms, stopWords }: SearchIndex): Vocabulary {
  // "UPS" is no plural of "up".
  const stemOf = (letters: string): string => (letters.length > 3 ? STEMMERS[lang](letters) : letters);
  const stops = new Set(stopWords.map(plain));
  const meanings = new Map(
    synonyms.flatMap((group, index) => group.map((one) => [stemOf(plain(one)), `~${index}`] as const)),
  );
  const known = new Map<string, Word>();
  const spellings = new SearchableMap<Word>();
  const analyse = (written: string): Word => {
    const letters = plain(written);
    const stem = stemOf(letters);
    return { plain: letters, stem, meaning: meanings.get(stem) ?? stem, isStopWord: stops.has(letters) };
  };
  const word = (written: string): Word => {
    const cached = known.get(written);
    if (cached) return cached;
    const found = analyse(written);
    known.set(written, found);
    spellings.set(found.plain, found);
    return found;
  };
  const similarTo = ({ plain: typed }: Word): readonly Word[] =>
    [...spellings.fuzzyGet(typed, 2).values()]
      .filter(([other, distance]) => isTypo(typed, other.plain, distance) && !other.isStopWord)
      .sort(([, one], [, other]) => one - other)
      .map(([other]) => other);
  return { word, similarTo, words: (text) => (text.normalize().match(WORD) ?? []).map(word) };
}
