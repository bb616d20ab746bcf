/** The lessons, labs and quiz of a module, as the overview and the sidebar list them. */
import { EXAM_MINUTES } from '../../course/exam/blueprint.ts';
import { CORE_QUIZ } from '../../course/record/core-progress.ts';
import type { Lang } from '../../i18n/language.ts';
import {
  CORE_LESSONS,
  CORE_QUIZ_SLUG,
  type CourseLesson,
  type CourseModule,
  lessonSlug,
  quizSlug,
} from '../course/course-map.ts';
import { CORE_OUTLINE, lessonMinutes } from '../course/course-minutes.ts';
import { hasPage, writtenLessons } from '../course/pages.ts';
import { labSlug } from '../exercises/catalog.ts';
import { loadExercise } from '../exercises/index.ts';
import { LESSON_LABS, minutesOf } from '../labs/catalog.ts';
import { groupLessons } from './module-groups.ts';
import { navigationTexts } from './texts.ts';

export interface CourseItem {
  readonly slug: string;
  readonly title: string;
  /** A core lesson's position in the core, from 1. */
  readonly number?: number;
  readonly minutes?: number;
  /** The entry of the learner record that marks the item as done. */
  readonly entry?: { readonly section: 'lessons' | 'labs' | 'scores'; readonly id: string };
}

export function lessonItems(lang: Lang, module: CourseModule): Record<'core' | 'other', CourseItem[]> {
  const toItem = (lesson: CourseLesson): CourseItem => ({
    slug: lessonSlug(module, lesson),
    title: lesson.title[lang],
    ...(lesson.core && { number: CORE_LESSONS.indexOf(lesson) + 1 }),
    minutes: lessonMinutes(lesson.id),
    entry: { section: 'lessons', id: lesson.id },
  });
  const { core, other } = groupLessons(writtenLessons(module));
  return { core: core.map(toItem), other: other.map(toItem) };
}

export function labItems(lang: Lang, module: CourseModule): Promise<CourseItem[]> {
  return Promise.all(
    LESSON_LABS.filter((lab) => lab.module.id === module.id).map(async ({ id }) => ({
      slug: labSlug(id),
      title: navigationTexts(lang)('map.lab', { title: (await loadExercise(id, lang)).title }),
      minutes: await minutesOf(id),
      entry: { section: 'labs' as const, id },
    })),
  );
}

/** The module's quiz, or nothing if it has none. */
export function quizItems(lang: Lang, module: CourseModule): CourseItem[] {
  const slug = quizSlug(module);
  const title = navigationTexts(lang)('map.quiz');
  return hasPage(slug) ? [{ slug, title, entry: { section: 'scores', id: module.slug } }] : [];
}

/** The final exam, or nothing if it belongs to another module. */
export function examItems(lang: Lang, module: CourseModule): CourseItem[] {
  const slug = `${module.slug}/final`;
  return hasPage(slug) ? [{ slug, title: navigationTexts(lang)('exam'), minutes: EXAM_MINUTES }] : [];
}

export function closingQuizItem(lang: Lang): CourseItem {
  return {
    slug: CORE_QUIZ_SLUG,
    title: navigationTexts(lang)('step.core-quiz'),
    minutes: CORE_OUTLINE.quizMinutes,
    entry: { section: 'scores', id: CORE_QUIZ },
  };
}
