/** Splits the course into the numbered parts of its core and the rest, for the landing page, overview and sidebar. */
import type { CourseLesson, CourseModule, CoursePart } from '../course/course-schema.ts';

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

export interface Part extends Omit<CoursePart, 'from'> {
  readonly number: number;
  readonly modules: readonly CourseModule[];
}

/** Gives each part its core modules. A module that comes before the first part, if any, is a part of its own. */
export function groupParts(modules: readonly CourseModule[], parts: readonly CoursePart[]): readonly Part[] {
  const { core } = groupModules(modules);
  const partOf = (module: CourseModule): CoursePart =>
    modules
      .slice(0, modules.indexOf(module) + 1)
      .flatMap(({ id }) => parts.filter(({ from }) => from === id))
      .at(-1) ?? { from: module.id, title: module.title, outcome: module.deed };
  return [...Map.groupBy(core, (module) => partOf(module).from).values()].flatMap((members, index) =>
    members.slice(0, 1).map((first) => ({ ...partOf(first), number: index + 1, modules: members })),
  );
}
