/** The course structure that study advice needs: the modules, and the lesson of every assessable item. */
import type { ModuleOutline } from '../progress/progress.ts';

/** Maps the id of a question, lab or drill to the id of its lesson. */
type Lessons = Readonly<Record<string, string>>;

export interface CourseOutline {
  readonly modules: readonly ModuleOutline[];
  readonly lessonOf: {
    readonly question: Lessons;
    /** Covers the labs, "Build a cluster" and the exercises of the how-to guides. */
    readonly lab: Lessons;
    readonly drill: Lessons;
  };
}
