/** The course as the progress page and the placement test receive it. */

import type { CourseOutline } from '#course/advice/outline.ts';
import type { LearningPath } from '#course/progress/learning-path.ts';

export interface TitledCourse extends CourseOutline {
  readonly path: LearningPath;
  /** The ids of the labs that belong to how-to guides instead of lessons. */
  readonly guideLabs: readonly string[];
  readonly drills: readonly string[];
}
