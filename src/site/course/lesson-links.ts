import type { Lang } from '#i18n/language.ts';
import { pagePath } from '../lang.ts';
import { LESSON_PAGES } from './course-map.ts';

/** Returns each lesson's URL and title, keyed by lesson id, for the debrief of an incident. */
export function lessonLinks(lang: Lang) {
  return Object.fromEntries(
    LESSON_PAGES.map(({ lesson, slug }) => [
      lesson.id,
      { href: pagePath(lang, slug), label: lesson.title[lang] },
    ]),
  );
}
