/** Checks which pages of the course exist. */
import { getCollection } from 'astro:content';
import type { CourseLesson, CourseModule } from './course-map.ts';
import { lessonSlug } from './course-map.ts';

const slugs = new Set((await getCollection('docs')).map((entry) => entry.id));

/** Whether the lesson's page exists. The German page is enough: English falls back to it with a notice. */
function isWritten(module: CourseModule, lesson: CourseLesson): boolean {
  return slugs.has(lessonSlug(module, lesson));
}

/** The module's lessons whose pages exist. */
export function writtenLessons(module: CourseModule): readonly CourseLesson[] {
  return module.lessons.filter((lesson) => isWritten(module, lesson));
}

/** Whether a page exists at this slug below the language root. */
export function hasPage(slug: string): boolean {
  return slugs.has(slug);
}
