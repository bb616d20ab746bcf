/** Lists the redirects from pages of earlier releases to the pages that have absorbed them. */
import type { Lang } from '#i18n/language.ts';
import { mergedLessons } from '../course/merged-lessons.ts';
import { navigationTexts } from '../navigation/texts.ts';

export interface Forwarding {
  /** The former page, below the language root. */
  readonly page: string;
  readonly successorPage: string;
  /** The anchor to open if the old URL has no fragment. */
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
