/** Minutes of lessons, modules and the course, computed at build time. They are the same in both languages. */

import { getCollection } from 'astro:content';
import { loadLab } from '../../labs/index.ts';
import { LANGUAGES, languageFolder } from '../availability/notation/language.ts';
import { labMinutes } from '../course/exercise/minutes.ts';
import { COURSE, type CourseModule, lessonSlug } from './course-map.ts';
import { LESSON_LABS } from './labs/catalog.ts';
import type { siteTexts } from './lang.ts';
import { readingMinutes } from './reading-minutes.ts';

const sources = new Map((await getCollection('docs')).map(({ id, body }) => [id, body ?? '']));

const reading = new Map(
  COURSE.flatMap((module) =>
    module.lessons.map((lesson) => {
      const slug = lessonSlug(module, lesson);
      const both = LANGUAGES.map((lang) => readingMinutes(sources.get(languageFolder(lang) + slug) ?? ''));
      return [lesson.id, Math.max(...both)] as const;
    }),
  ),
);

const labs = new Map(
  await Promise.all(
    LESSON_LABS.map(async ({ id, lesson }) => [lesson.id, labMinutes(await loadLab(id))] as const),
  ),
);

export function moduleMinutes({ lessons }: CourseModule): number {
  return lessons.reduce((sum, { id }) => sum + (reading.get(id) ?? 0) + (labs.get(id) ?? 0), 0);
}

export const COURSE_HOURS = Math.round(COURSE.reduce((sum, module) => sum + moduleMinutes(module), 0) / 60);

/** "9 min + 10 min lab" */
export function lessonMinutesText(text: ReturnType<typeof siteTexts>, id: string): string {
  const minutes = reading.get(id) ?? 0;
  const lab = labs.get(id);
  return lab ? text('lesson.minutesWithLab', { minutes, lab }) : text('lesson.minutes', { minutes });
}
