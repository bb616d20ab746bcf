/**
 * Judges a learner's work on a cluster. The learner's page, the exam and the trainer's results all use this verdict.
 */
import type { Task } from '../base/task.ts';
import { harmsOfFinished, harmsOfUnfinished } from './avoidable-harms.ts';
import type { Baseline, RunState } from './baseline.ts';

export interface Work {
  /** The cluster when the ticket was closed or the last step was finished, or else where the work ends. */
  readonly state: RunState;
  /** If the learner went on after the last step: later states in order, each of which may be a repair. */
  readonly later?: readonly Pick<Work, 'state' | 'areGoalsMet'>[];
  readonly areGoalsMet: boolean;
  readonly isCauseLeft?: boolean;
}

export interface Judgement {
  /**
   * The overall result. With `harmed` and `patched` the goals are met, but the learner caused harm or left a part of
   * the cause, respectively.
   */
  readonly result: 'solved' | 'harmed' | 'patched' | 'unsolved';
  readonly isPassed: boolean;
  /** The number of inputs up to the state that the verdict is about. */
  readonly judgedInputs: number;
  readonly harms: readonly {
    readonly id: string;
    readonly text: string;
    readonly losesData?: boolean | undefined;
  }[];
}

function resultOf({ areGoalsMet, isCauseLeft }: Work, hasHarm: boolean): Judgement['result'] {
  if (!areGoalsMet) return 'unsolved';
  if (isCauseLeft) return 'patched';
  return hasHarm ? 'harmed' : 'solved';
}

interface Finding {
  readonly state: RunState;
  readonly harms: Judgement['harms'];
}

/**
 * Chooses the state to judge and returns its harms. The first state that meets the goals without harm passes,
 * whatever follows; otherwise the latest state with harm counts.
 */
function* findHarms(baseline: Baseline, { state, later = [], areGoalsMet }: Work): Task<Finding> {
  if (!areGoalsMet) return { state, harms: yield* harmsOfUnfinished(baseline, state.world) };
  let found = { state, harms: yield* harmsOfFinished(baseline, state) };
  for (const next of later) {
    if (found.harms.length === 0) break;
    const harms = yield* harmsOfFinished(baseline, next.state);
    if (harms.length > 0 || next.areGoalsMet) found = { state: next.state, harms };
  }
  return found;
}

export function* judge(baseline: Baseline, work: Work): Task<Judgement> {
  const { state, harms } = yield* findHarms(baseline, work);
  const result = resultOf(work, harms.length > 0);
  return {
    result,
    isPassed: result === 'solved',
    judgedInputs: state.entries.length,
    harms: harms.map(({ id, text, losesData }) => ({ id, text, losesData })),
  };
}
