/** What grading says about one learner's work on one task. Texts are in the language that the grader was given. */
import type { Help } from '../exercise/help.ts';

/** A goal, or a question. */
export interface GradedItem {
  /** `step/goal`, `step/question` or a question key. The same for every learner. */
  readonly id: string;
  readonly text: string;
  readonly isMet: boolean;
  /** The work ended before it: a later step, or a question that was never asked. It is not met. */
  readonly isUnreached?: boolean | undefined;
  /** The options chosen or the number typed, if that answer is wrong. */
  readonly wrongAnswer?: string | undefined;
}

export type TaskStatus =
  | 'passed'
  | 'not-passed'
  | 'not-begun'
  /** A lesson that the learner has marked as read. Nothing was checked. */
  | 'reported'
  | 'cannot-tell';

/** Why a journal was not replayed to its end, or why a task could not be graded. */
export type GradingNote =
  | { readonly reason: 'bad-input' | 'forbidden-input' | 'too-long'; readonly position: number }
  /** So many questions of a quiz or exam are not in this version of the course, and were left out. */
  | { readonly reason: 'unknown-questions'; readonly count: number }
  | { readonly reason: 'unknown-task' | 'error' };

export interface TaskResult {
  readonly task: string;
  readonly status: TaskStatus;
  readonly items: readonly GradedItem[];
  /** Undefined if the task does not check for harm. */
  readonly harms?: readonly { readonly id: string; readonly text: string }[] | undefined;
  /** Undefined if no cause was asked for or named. */
  readonly isCauseRight?: boolean | undefined;
  /** Self-reported. */
  readonly help: Help;
  readonly note?: GradingNote | undefined;
}
