/** The steps of the course, and which of the path's five stops a learner has finished. */

import { readEntry, readSection, type SavedProgress } from './saved-progress.ts';
import { isShortCourseFinished } from './short-course.ts';
import { bestExam } from './standing.ts';

export interface LearningStep {
  readonly kind:
    | 'tour'
    | 'first-hour'
    | 'placement'
    | 'lesson'
    | 'core-quiz'
    | 'quiz'
    | 'drills'
    | 'exam'
    | 'done';
  /** Its id in the saved progress. A module's quiz has the module's slug. */
  readonly id: string;
  /** Its page, below the language root. It may end in a fragment. */
  readonly slug: string;
  readonly label: string;
  /** The button's label for a learner who has not begun this stop. */
  readonly invitation?: string;
  /** Set on the lessons of the short course, which follows the talk. */
  readonly core?: boolean | undefined;
  /** Set on lessons that were added to a released module. */
  readonly added?: boolean | undefined;
  readonly splitFrom?: string | undefined;
}

export interface PathPart {
  readonly title: string;
  /** The slugs of the part's modules. */
  readonly modules: readonly string[];
  readonly quiz: LearningStep;
}

export interface LearningPath {
  readonly tour: LearningStep;
  readonly buildACluster: LearningStep;
  readonly placement: LearningStep;
  /** Each module's lessons and then its quiz, in the talk's order. */
  readonly steps: readonly LearningStep[];
  readonly parts: readonly PathPart[];
  readonly shortCourseQuiz: LearningStep;
  readonly drills: LearningStep;
  readonly exam: LearningStep;
  readonly done: LearningStep;
}

export type Stop = 'tour' | 'core' | 'first-hour' | 'drills' | 'exam';

/** The number of solved drills that finishes their stop. */
export const DRILLS_BEFORE_EXAM = 3;

/** The slug of the module that a lesson or a module's quiz belongs to. */
export const moduleOf = ({ slug }: LearningStep): string => slug.split('/')[0] ?? '';

export const lessonsIn = ({ steps }: LearningPath, { modules }: PathPart): readonly LearningStep[] =>
  steps.filter((step) => step.kind === 'lesson' && modules.includes(moduleOf(step)));

export const solvedDrills = (record: SavedProgress): number =>
  [...readSection(record, 'drills').values()].filter(({ isSolved }) => isSolved).length;

export function finishedStops(record: SavedProgress, path: LearningPath): Readonly<Record<Stop, boolean>> {
  const core = path.steps.filter((step) => step.core).map(({ id }) => id);
  return {
    tour: readEntry(record, 'tour', 'read') === true,
    core: isShortCourseFinished(record, core),
    'first-hour': readEntry(record, 'labs', path.buildACluster.id) !== undefined,
    drills: solvedDrills(record) >= DRILLS_BEFORE_EXAM,
    exam: bestExam(record)?.isPassed === true,
  };
}

/** The stop that a step belongs to. Deeper lessons and their quizzes prepare for the exam. */
export function stopOf({ kind, core }: LearningStep): Stop {
  if (kind === 'tour' || kind === 'first-hour' || kind === 'drills') return kind;
  return core || kind === 'core-quiz' || kind === 'placement' ? 'core' : 'exam';
}
