/** The view model of the lab's guide pane. */
import type { StepState } from '../../../course/exercise/attempt.ts';
import type { Progress } from '../../../course/exercise/progress.ts';

/** A demonstration shown instead of the learner's attempt: the common mistake, or the recovery from it. */
export type Demonstration = 'mistake' | 'way-back';

export interface LabView extends StepState {
  readonly isReady: boolean;
  /** The number of finished steps. The goals, warnings and questions are those of the next. */
  readonly stepIndex: number;
  /** The step that the learner has opened. While it is less than `stepIndex`, its result is shown. */
  readonly openIndex: number;
  /** The next step's setup will take back what the learner has done since the result. */
  readonly undoesInputs?: boolean;
  /** The question whose answer the learner has asked for. */
  readonly revealed?: string | undefined;
  readonly predicted: Progress['predicted'];
  /** Answered questions of the current step. */
  readonly settled: readonly string[];
  /** Number of revealed hints of the current step. */
  readonly hints: number;
  readonly aside?: Demonstration | undefined;
  readonly hasFailed?: boolean | undefined;
  /** The saved attempt claimed a later step than its replay reaches. */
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
