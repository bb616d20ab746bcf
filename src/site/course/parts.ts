/** Groups the talk's modules into the parts, the table of contents that learners see. */
import type { CourseLesson, CourseModule, CoursePart } from './course-schema.ts';

export interface Part extends CoursePart {
  readonly number: number;
  readonly modules: readonly CourseModule[];
  readonly lessons: readonly CourseLesson[];
  /** The id of the part's quiz in the saved progress. */
  readonly quiz: string;
}

/**
 * Gives each part its modules. Before the first listed part, each module with a core lesson begins a part of its own.
 * A module that comes before all parts joins the first.
 */
export function groupParts(modules: readonly CourseModule[], listed: readonly CoursePart[]): readonly Part[] {
  const firstListed = modules.findIndex(({ id }) => listed.some(({ from }) => from === id));
  const starts = modules.flatMap((module, index) => {
    const { id, title, deed, lessons } = module;
    const isOwnPart = (firstListed < 0 || index < firstListed) && lessons.some(({ core }) => core);
    const own = isOwnPart ? { from: id, title, outcome: deed } : undefined;
    const part: CoursePart | undefined = listed.find(({ from }) => from === id) ?? own;
    return part ? [{ part, index, slug: module.slug }] : [];
  });
  const startOf = ({ id }: CourseModule, position: number) =>
    starts.find(({ part }) => part.with?.includes(id)) ??
    starts.findLast(({ index }) => index <= position) ??
    starts[0];
  return starts.map((start, at) => {
    const own = modules.filter((module, position) => startOf(module, position) === start);
    const lessons = own.flatMap((module) => module.lessons);
    return { ...start.part, number: at + 1, modules: own, lessons, quiz: `part-${start.slug}` };
  });
}
