/** Checks that the built-in exercises are consistent with each other and with the course. */

import { FALLBACK_LANGUAGE, LANGUAGES } from '#i18n/language.ts';
import { LESSONS } from '#site/course/course-map.ts';
import { currentLessonId } from '#site/course/merged-lessons.ts';
import { readCatalog } from '#site/exercises/catalog.ts';
import { collectTickets } from '#site/exercises/tickets.ts';

/** Returns one line per problem. `readCatalog` itself throws for a duplicate id. */
export async function repositoryProblems(): Promise<readonly string[]> {
  const catalog = readCatalog();
  const problems = catalog.flatMap(({ source }) => {
    const { lesson, kind, texts = {} } = source.file;
    const hasValidLesson = kind !== 'lab' || LESSONS.some(({ id }) => id === currentLessonId(lesson ?? ''));
    return [
      ...(hasValidLesson
        ? []
        : [{ path: ['lesson'], message: "'lesson' must name a lesson of content/course.yaml." }]),
      ...LANGUAGES.filter((lang) => !texts[lang]).map((lang) => ({
        path: [],
        message: `${lang}.yaml is missing.`,
      })),
    ].map(source.describe);
  });
  // This throws if two tickets (troubleshooting exercises) have the same position in the list.
  await collectTickets(catalog, FALLBACK_LANGUAGE);
  return problems;
}
