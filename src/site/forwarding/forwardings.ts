/** The released pages that have become part of another one. */
import type { Lang } from '../../i18n/language.ts';
import { mergedLessons } from '../course/merged-lessons.ts';
import { navigationTexts } from '../navigation/texts.ts';

export interface Forwarding {
  /** The former page, below the language root. */
  readonly page: string;
  readonly successorPage: string;
  /** Where an address without a fragment of its own ends. */
  readonly fragment?: string;
  readonly title: string;
}

export function forwardings(lang: Lang): readonly Forwarding[] {
  const practice = { successorPage: 'practice', title: navigationTexts(lang)('practice') };
  return [
    ...mergedLessons().map((merged) => ({ ...merged, title: merged.successor.title[lang] })),
    { ...practice, page: 'flash-cards' },
    { ...practice, page: 'quiz', fragment: '#quiz' },
  ];
}
