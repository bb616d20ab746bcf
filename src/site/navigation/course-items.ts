/** The lessons and quizzes of the course, as the map and the sidebar list them. */
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import type { Lang } from '#i18n/language.ts';
import { LESSON_PAGES, SHORT_COURSE_LESSONS, SHORT_COURSE_QUIZ_SLUG } from '../course/course-map.ts';
import { lessonMinutes, SHORT_COURSE_OUTLINE } from '../course/course-minutes.ts';
import { hasPage } from '../course/pages.ts';
import type { Part } from '../course/parts.ts';
import { navigationTexts } from './texts.ts';

export interface CourseItem {
  readonly slug: string;
  readonly title: string;
  /** A core lesson's position in the short course, from 1. */
  readonly number?: number;
  readonly minutes?: number;
  /** The entry of the saved progress that marks the item as done. */
  readonly entry?: {
    readonly section: 'lessons' | 'labs' | 'scores';
    readonly id: string;
    /** For a part's quiz: the slugs of the modules whose quizzes together count as well. */
    readonly modules?: readonly string[];
  };
}

export function lessonItems(lang: Lang, { modules }: Part): Record<'core' | 'deeper', CourseItem[]> {
  const items = LESSON_PAGES.filter(({ module, slug }) => modules.includes(module) && hasPage(slug)).map(
    ({ lesson, slug }): CourseItem => ({
      slug,
      title: lesson.title[lang],
      ...(lesson.core && { number: SHORT_COURSE_LESSONS.indexOf(lesson) + 1 }),
      minutes: lessonMinutes(lesson.id),
      entry: { section: 'lessons', id: lesson.id },
    }),
  );
  return { core: items.filter(({ number }) => number), deeper: items.filter(({ number }) => !number) };
}

export function closingQuizItem(lang: Lang): CourseItem {
  return {
    slug: SHORT_COURSE_QUIZ_SLUG,
    title: navigationTexts(lang)('step.core-quiz'),
    minutes: SHORT_COURSE_OUTLINE.quizMinutes,
    entry: { section: 'scores', id: SHORT_COURSE_QUIZ },
  };
}
