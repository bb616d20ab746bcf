/** What the advice needs to know of the course. Everything that can be assessed names a lesson. */
import type { ModuleOutline } from '../record/progress.ts';

/** The id of a lesson, by the id of what belongs to it. */
type Lessons = Readonly<Record<string, string>>;

export interface CourseOutline {
  readonly modules: readonly ModuleOutline[];
  readonly lessonOf: {
    readonly question: Lessons;
    /** Also the first hour and the exercises of the how-to guides. */
    readonly lab: Lessons;
    readonly drill: Lessons;
  };
}
