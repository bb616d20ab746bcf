/** The released lessons that `replaces` in `content/course.yaml` lists, each with the lesson that took its place. */
import { SPLIT_PREFIX, type Successors } from '#course/progress/merged-lessons.ts';
import { type CourseLesson, lessonSlug, readCourse } from './course-map.ts';

interface MergedLesson {
  readonly id: string;
  /** Its former page, below the language root. */
  readonly page: string;
  readonly successor: CourseLesson;
  readonly successorPage: string;
}

export function mergedLessons(): readonly MergedLesson[] {
  return readCourse().flatMap((module) =>
    module.lessons.flatMap((successor) =>
      (successor.replaces ?? []).map((merged) => ({
        ...merged,
        successor,
        successorPage: lessonSlug(module, successor),
      })),
    ),
  );
}

/** The successor's id for a merged lesson, and any other id unchanged. */
export function currentLessonId(id: string): string {
  return mergedLessons().find((merged) => merged.id === id)?.successor.id ?? id;
}

/** The successor's page for a merged lesson, and any other page unchanged. */
export function currentLessonPage(page: string): string {
  return mergedLessons().find((merged) => merged.page === page)?.successorPage ?? page;
}

/** What a page needs to carry a learner record over. */
export function recordSuccessors(): Successors {
  const merged = mergedLessons().flatMap(({ id, page, successor, successorPage }) => [
    [id, successor.id],
    [`page:${page}`, `page:${successorPage}`],
  ]);
  const split = readCourse()
    .flatMap(({ lessons }) => lessons)
    .flatMap(({ id, splitFrom }) => (splitFrom ? [[SPLIT_PREFIX + id, splitFrom]] : []));
  return Object.fromEntries([...merged, ...split]);
}
