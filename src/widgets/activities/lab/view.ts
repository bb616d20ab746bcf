/** The view model of the lab's task pane. */
import type { StepState } from '#course/exercise/attempt.ts';
import type { Progress } from '#course/exercise/progress.ts';
import type { Slip } from '#course/exercise/step-commands.ts';

/** A demonstration shown instead of the learner's attempt: the common mistake, or the recovery from it. */
export type Demonstration = 'mistake' | 'way-back';

/**
 * The state that the task pane renders. `aside` is the demonstration being shown, if any, and `hasFailed` is set if
 * its script failed.
 */
export interface LabView extends StepState {
  readonly isReady: boolean;
  /** The number of finished steps. The goals, warnings and questions belong to the first unfinished step. */
  readonly stepIndex: number;
  /** The step that the learner has opened. While it is less than `stepIndex`, its result is shown. */
  readonly openIndex: number;
  /** The question whose answer the learner has asked for. */
  readonly revealed?: string | undefined;
  readonly predicted: Progress['predicted'];
  readonly early?: Progress['early'];
  /** The mistyped name or wrong host in the learner's latest command. */
  readonly slip?: Slip | undefined;
  /** Answered questions of the current step. */
  readonly settled: readonly string[];
  /** Number of revealed hints of the current step. */
  readonly hints: number;
  readonly aside?: Demonstration | undefined;
  readonly hasFailed?: boolean | undefined;
  /** Whether the learner was moved back because replaying the saved attempt did not reach the saved step. */
  readonly isSetBack?: boolean;
}

export const INITIAL_LAB_VIEW: LabView = {
  isReady: false,
  stepIndex: 0,
  openIndex: 0,
  goals: [],
  warnings: [],
  isReached: false,
  predicted: {},
  questions: [],
  settled: [],
  hints: 0,
};
