/** The format of the search index. The build writes one file per language. */
import type { Lang } from '#i18n/language.ts';
import type { Chapter } from '../how-to/upstream-links.ts';

export const INDEX_FILE = 'search.json';

/** Separates the terms in a page's `keywords` meta tag. */
export const TERMS_SEPARATOR = ' | ';

export type PageKind = 'guide' | 'lesson' | 'lab' | 'drill' | 'term' | 'message' | 'page';

export interface Section {
  /** `anchor` and `heading` are empty for the text before the first heading. */
  readonly anchor: string;
  readonly heading: string;
  readonly text: string;
}

export interface SearchPage {
  /** The page's URL, relative to the index file. */
  readonly path: string;
  readonly kind: PageKind;
  readonly title: string;
  readonly description: string;
  /** Error messages and other ways to say what the page is about. */
  readonly terms: readonly string[];
  readonly sections: readonly Section[];
  /** For a guide: the causes of its messages, by message. */
  readonly causes?: Readonly<Record<string, string>>;
}

/** Words that a longer query mentions without being about them. */
export interface Incidentals {
  /** Makers and applications. */
  readonly names: readonly string[];
  /** Routine events. They are incidental only after one of the prepositions, as in "after a reboot". */
  readonly events: readonly string[];
  readonly prepositions: readonly string[];
}

/** Phrases that tell a program's message from a question. `content/search.yaml` explains each list. */
export type MessageSigns = Readonly<Record<'endings' | 'diction' | 'trouble' | 'human', readonly string[]>>;

/** What a reader may be after. If a query has the signs of several, the first counts. */
export const PURPOSES = ['theory', 'failure', 'symptom', 'task', 'definition', 'explanation'] as const;
export type Purpose = (typeof PURPOSES)[number];
export type PurposeSigns = Readonly<Record<Purpose, readonly string[]>>;

export interface SearchIndex {
  readonly lang: Lang;
  readonly pages: readonly SearchPage[];
  /** Groups of words that mean the same. */
  readonly synonyms: readonly (readonly string[])[];
  readonly stopWords: readonly string[];
  readonly incidentals?: Incidentals;
  readonly messageSigns?: MessageSigns;
  readonly purposeSigns?: PurposeSigns;
  /** The chapters of the admin guide, from the most specific to the most general. */
  readonly chapters?: readonly Chapter[];
}
