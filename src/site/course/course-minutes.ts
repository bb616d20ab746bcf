/**
 * Estimated durations of lessons, modules and the course, computed at build time. They are the same in both
 * languages.
 */

import { getCollection } from 'astro:content';
import { EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { type ShortCourseOutline, shortCourseProgress } from '#course/progress/short-course.ts';
import { SHORT_COURSE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import { LANGUAGES, languageFolder } from '#i18n/language.ts';
import { LESSON_LABS, minutesOf } from '../labs/catalog.ts';
import type { siteTexts } from '../lang.ts';
import { LESSON_PAGES, SHORT_COURSE_LESSONS } from './course-map.ts';
import { MINUTES_PER_QUESTION, readingMinutes } from './reading-minutes.ts';

const sources = new Map((await getCollection('docs')).map(({ id, body }) => [id, body ?? '']));

const reading = new Map(
  LESSON_PAGES.map(({ lesson, slug }) => {
    const both = LANGUAGES.map((lang) => readingMinutes(sources.get(languageFolder(lang) + slug) ?? ''));
    return [lesson.id, Math.max(...both)] as const;
  }),
);

const labs = new Map<string, number>();
for (const { id, lesson } of LESSON_LABS)
  labs.set(lesson.id, (labs.get(lesson.id) ?? 0) + (await minutesOf(id)));

/** Returns a lesson's reading time in minutes, excluding its labs. */
export const lessonMinutes = (id: string): number => reading.get(id) ?? 0;

/** The durations of the core's lessons and of its closing quiz. Labs are not part of the short course. */
export const SHORT_COURSE_OUTLINE: ShortCourseOutline = {
  lessons: SHORT_COURSE_LESSONS.map(({ id }) => ({ id, minutes: lessonMinutes(id) })),
  quizMinutes: Math.ceil(SHORT_COURSE_QUIZ_SIZE * MINUTES_PER_QUESTION),
};

/** The duration of the whole short course, including its quiz. */
export const SHORT_COURSE_MINUTES = shortCourseProgress(EMPTY_PROGRESS, SHORT_COURSE_OUTLINE).minutesLeft;

export const COURSE_HOURS = Math.round(
  [...reading.values(), ...labs.values()].reduce((a, b) => a + b, 0) / 60,
);

/** Formats a lesson's duration, such as "9 min + 10 min lab". */
export function lessonMinutesText(text: ReturnType<typeof siteTexts>, id: string): string {
  const minutes = reading.get(id) ?? 0;
  const lab = labs.get(id);
  return lab ? text('lesson.minutesWithLab', { minutes, lab }) : text('lesson.minutes', { minutes });
}
