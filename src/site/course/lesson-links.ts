import type { Lang } from '../../i18n/language.ts';
import { pagePath } from '../lang.ts';
import { COURSE, lessonSlug } from './course-map.ts';

/** Returns each lesson's URL and title, keyed by lesson id, for the debrief of an incident. */
export function lessonLinks(lang: Lang) {
  return Object.fromEntries(
    COURSE.flatMap((module) =>
      module.lessons.map((lesson) => [
        lesson.id,
        {
          href: pagePath(lang, lessonSlug(module, lesson)),
          label: lesson.title[lang],
        },
      ]),
    ),
  );
}
