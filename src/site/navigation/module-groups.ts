/** Splits the course into the core and the rest, for the overview and the sidebar. */
import type { CourseLesson, CourseModule } from '../course/course-schema.ts';

interface Groups<Item> {
  readonly core: readonly Item[];
  readonly other: readonly Item[];
}

function group<Item>(items: readonly Item[], isCore: (item: Item) => boolean): Groups<Item> {
  return { core: items.filter(isCore), other: items.filter((item) => !isCore(item)) };
}

export function groupLessons(lessons: readonly CourseLesson[]): Groups<CourseLesson> {
  return group(lessons, ({ core }) => core === true);
}

/** A module belongs to the core if one of its lessons does. */
export function groupModules(modules: readonly CourseModule[]): Groups<CourseModule> {
  return group(modules, ({ lessons }) => lessons.some(({ core }) => core));
}
