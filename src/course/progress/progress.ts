/** How much of the course a learner has worked through. What they can do is assessed in `advice/`. */
import type { ModuleLesson } from './added-lessons.ts';
import { readEntry, type SavedProgress } from './saved-progress.ts';
import type { Score } from './sections.ts';

export interface ModuleLab {
  readonly id: string;
  /** Set on a lab that came from another module. The module is complete without it. */
  readonly isOptional?: boolean;
}

export interface ModuleOutline {
  /** The module's slug, which is also the name of its quiz. */
  readonly slug: string;
  readonly lessons: readonly (ModuleLesson & {
    readonly labs: readonly ModuleLab[];
    /** The ids of the released lessons that were merged into this one. */
    readonly replaces?: readonly string[] | undefined;
  })[];
}

export interface Count {
  readonly done: number;
  readonly total: number;
}

export interface Completion {
  /** An optional lab is counted only once it is finished. */
  readonly labs: Count;
  readonly quiz: Score | undefined;
}

/** The pass mark of the exam, and the score from which a quiz counts as complete. */
export const PASS_PERCENT = 70;

export const isQuizPassed = (score: Score | undefined) =>
  score !== undefined && score.right * 100 >= score.total * PASS_PERCENT;

/** Whether a part's quiz is passed. The quizzes of all its modules together count as well. */
export function isPartQuizPassed(record: SavedProgress, quiz: string, modules: readonly string[]): boolean {
  const isPassed = (id: string): boolean => isQuizPassed(readEntry(record, 'scores', id));
  return isPassed(quiz) || (modules.length > 0 && modules.every(isPassed));
}

/** How many of a quiz's `total` questions must be right to pass. */
export const passMark = (total: number) => Math.ceil((total * PASS_PERCENT) / 100);

export function countIn(record: SavedProgress, section: 'lessons' | 'labs', ids: readonly string[]): Count {
  return { done: ids.filter((id) => readEntry(record, section, id)).length, total: ids.length };
}

/** The results that a module's LMS package is scored on. */
export function completionOf(record: SavedProgress, module: ModuleOutline): Completion {
  const labs = countIn(
    record,
    'labs',
    module.lessons
      .flatMap(({ labs }) => labs)
      .flatMap(({ id, isOptional }) => (isOptional && !readEntry(record, 'labs', id) ? [] : id)),
  );
  return { labs, quiz: readEntry(record, 'scores', module.slug) };
}

export const BUILD_A_CLUSTER_ID = 'first-hour';

/** The lessons that the learner may skip according to the placement test. */
export function skippableLessons(record: SavedProgress): readonly string[] {
  return readEntry(record, 'placement', 'result')?.skipped ?? [];
}
