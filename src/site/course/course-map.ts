/** The modules and lessons of `content/course.yaml`: the one list that sidebar, landing page, progress and checks read. */
import { requiredWith } from '#course/progress/added-lessons.ts';
import { contentFile } from '../build/content-file.ts';
import {
  COURSE_FILE,
  type CourseLesson,
  type CourseModule,
  parseCourse,
  parseParts,
  parsePlacement,
} from './course-schema.ts';
import { groupParts } from './parts.ts';

export type { CourseLesson, CourseModule } from './course-schema.ts';

/** Reads the modules from the current file. Build plugins use this, because the dev server does not reload them. */
export const readCourse = contentFile(COURSE_FILE, parseCourse);

/** The course's modules, in the order of the talk's agenda. */
export const COURSE = readCourse();

/** The parts, each with its modules and lessons. */
export const PARTS = groupParts(COURSE, contentFile(COURSE_FILE, parseParts)());

/** The ids of the questions that the placement test draws from. */
export const PLACEMENT_QUESTIONS = contentFile(COURSE_FILE, parsePlacement)();

/** Every lesson in reading order. */
export const LESSONS: readonly CourseLesson[] = COURSE.flatMap((module) => module.lessons);

/** Every lesson with its module and its page, in reading order. */
export const LESSON_PAGES = COURSE.flatMap((module) =>
  module.lessons.map((lesson) => ({ module, lesson, slug: lessonSlug(module, lesson) })),
);

/** The lessons of the short route through the talk, in reading order. */
export const SHORT_COURSE_LESSONS: readonly CourseLesson[] = LESSONS.filter(({ core }) => core);

/** The added lessons that become required when a learner reads this lesson. */
export function requiredWithLesson(id: string): readonly string[] {
  const module = COURSE.find(({ lessons }) => lessons.some((lesson) => lesson.id === id));
  return requiredWith(module?.lessons ?? [], id);
}

/** The page of the quiz that ends the short course, below the language root. */
export const SHORT_COURSE_QUIZ_SLUG = 'course/quiz';

/** The page of a lesson below the language root, without slashes at the ends: `availability/formula`. */
export function lessonSlug(module: CourseModule, lesson: CourseLesson): string {
  return `${module.slug}/${lesson.slug}`;
}

/** The page of a module’s quiz below the language root: `availability/quiz`. */
export function quizSlug(module: CourseModule): string {
  return `${module.slug}/quiz`;
}

/** Finds the module and lesson for a page slug; undefined if the page is not a lesson. */
export function findLesson(slug: string): { module: CourseModule; lesson: CourseLesson } | undefined {
  for (const module of readCourse()) {
    const lesson = module.lessons.find((one) => lessonSlug(module, one) === slug);
    if (lesson) return { module, lesson };
  }
  return undefined;
}
