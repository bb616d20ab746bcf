/** Measures how much of a query a page answers. All results are shares, so they do not depend on the course's size. */
import type { SearchPage } from './index-file.ts';
import { labelsOf, textsOf } from './phrase.ts';
import { isMeaningful, type Vocabulary, type Word } from './vocabulary.ts';
import type { WordIndex, WordMatch } from './word-index.ts';

type Forms = ReadonlySet<string>;

/** The stems and synonym keys in each part of a page. */
export interface Contents {
  readonly title: readonly (Word & { readonly weight: number })[];
  readonly labels: readonly Forms[];
  /** What the page says it is about: its labels and description. */
  readonly topic: Forms;
  readonly sentences: readonly Forms[];
}

export interface Fit {
  /** The share of the page's title that the query names. */
  readonly title: number;
  /** The share of the query in the best single title, term or message. */
  readonly label: number;
  /** The share of the query in all labels and the description. */
  readonly topic: number;
  /** The share of the query in the topic and the best sentence. Words elsewhere on the page count in part. */
  readonly page: number;
}

const SCATTERED_WORD_CREDIT = 0.4;

export function contentsOf(page: SearchPage, vocabulary: Vocabulary, { weightOf }: WordIndex): Contents {
  function formsOf(text: string): Forms {
    const forms = new Set<string>();
    for (const { stem, meaning } of vocabulary.words(text)) forms.add(stem).add(meaning);
    return forms;
  }
  return {
    title: vocabulary
      .words(page.title)
      .filter(isMeaningful)
      .map((word) => ({ ...word, weight: weightOf(word) })),
    labels: labelsOf(page).map(formsOf),
    topic: formsOf([...labelsOf(page), page.description].join(' ')),
    sentences: textsOf(page)
      .flatMap((text) => text.split(/[.?!] /))
      .map(formsOf),
  };
}

const totalWeight = (words: readonly { readonly weight: number }[]): number =>
  words.reduce((sum, { weight }) => sum + weight, 0);

export function createFit(matches: readonly WordMatch[]): (contents: Contents, id: number) => Fit {
  const words = matches.map((match) => ({ ...match, forms: [...match.forms] }));
  const total = totalWeight(words);
  const isAsked = ({ stem, meaning }: Word): boolean =>
    matches.some(({ forms }) => forms.has(stem) || forms.has(meaning));
  return ({ title, labels, topic, sentences }, id) => {
    const present = words.filter(({ scores }) => scores.has(id));
    const share = (parts: readonly Forms[], otherwise = 0): number =>
      present.reduce((sum, { forms, weight }) => {
        const isThere = parts.some((part) => forms.some((form) => part.has(form)));
        return sum + weight * (isThere ? 1 : otherwise);
      }, 0) / total;
    return {
      title: totalWeight(title.filter(isAsked)) / (totalWeight(title) || 1),
      label: Math.max(...labels.map((label) => share([label]))),
      topic: share([topic]),
      page: Math.max(...sentences.map((sentence) => share([topic, sentence], SCATTERED_WORD_CREDIT))),
    };
  };
}
