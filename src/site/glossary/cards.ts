/** The glossary's terms as flash cards, in the order in which the course explains them. */

import type { Lang } from '#i18n/language.ts';
import type { CardFace } from '#widgets/study/cards/faces.ts';
import { COURSE, lessonSlug } from '../course/course-map.ts';
import { pagePath, siteTexts } from '../lang.ts';
import type { GlossaryEntry } from './entry.ts';

/** One card for each term. */
export function glossaryCards(entries: readonly GlossaryEntry[], lang: Lang): readonly CardFace[] {
  const text = siteTexts(lang);
  return COURSE.flatMap((module) =>
    module.lessons.flatMap((lesson) => {
      const slug = lessonSlug(module, lesson);
      const name = text('lesson.named', { title: lesson.title[lang] });
      return entries
        .filter((entry) => entry.lesson === slug)
        .map((entry) => ({
          id: `term/${entry.id}`,
          term: entry[lang].term,
          full: entry[lang].full ?? '',
          meaning: entry[lang].definition,
          lesson: { id: lesson.id, name, href: pagePath(lang, slug) },
        }));
    }),
  );
}
