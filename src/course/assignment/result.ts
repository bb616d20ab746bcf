/** The grading result for one learner's work on one task. Texts are in the language passed to the grader. */
import type { Debrief } from '../drill/debrief.ts';
import type { Warning } from '../exercise/attempt.ts';
import type { Judgement } from '../judge/judge.ts';
import type { Help } from '../progress/help.ts';

/** The result for one goal or question. */
export interface GradedItem {
  /** `step/goal`, `step/question` or a question key. The same for every learner. */
  readonly id: string;
  readonly text: string;
  readonly isMet: boolean;
  /** The learner never reached this item (a later step or an unasked question). It counts as not met. */
  readonly isUnreached?: boolean | undefined;
  /** Set in unfinished work if the goal is met but was already met at the start, so it earns no credit. */
  readonly isUnchanged?: boolean | undefined;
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
  /** `count` questions of a quiz or exam do not exist in this version of the course and were skipped. */
  | { readonly reason: 'unknown-questions'; readonly count: number }
  /** The learner's page recorded `step` (counted from 1) as finished, but the replay did not finish it. */
  | { readonly reason: 'other-steps'; readonly step: number }
  | { readonly reason: 'other-outcome' | 'other-revision' | 'unknown-task' | 'error' };

export interface TaskResult {
  readonly task: string;
  readonly status: TaskStatus;
  readonly items: readonly GradedItem[];
  /** The result from `judge`. This field and the next three are set only for tasks with a cluster. */
  readonly result?: Judgement['result'] | undefined;
  readonly harms?: Judgement['harms'] | undefined;
  readonly warnings?: readonly Warning[] | undefined;
  /** The positions of the learner's commands, clicks and faults in the journal. */
  readonly actions?: readonly number[] | undefined;
  /** Number of actions that came after the task was passed and were not graded. */
  readonly actionsAfterPass?: number | undefined;
  /** The elapsed time, downtime and losses of a troubleshooting ticket. Absent for other tasks. */
  readonly costs?: Pick<Debrief, 'elapsedMs' | 'downtimeMs' | 'lost'> | undefined;
  /** The label of the cause that the learner chose; empty for "I do not know". */
  readonly namedCause?: string | undefined;
  /** Whether the learner named the right cause. Undefined if no cause was asked for or named. */
  readonly isCauseRight?: boolean | undefined;
  /** The help that the learner used, as reported by the hand-in. It is not verified. */
  readonly help: Help;
  readonly note?: GradingNote | undefined;
}
