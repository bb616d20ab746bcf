/** The one verdict on work in a cluster. The learner's page, the exam and the trainer's results all get it here. */
import type { Task } from '../task.ts';
import { harmsOfFinished, harmsOfUnfinished } from './avoidable-harms.ts';
import type { Baseline, RunState } from './baseline.ts';

export interface Work {
  /** The cluster when the ticket was closed or the last step was finished, or else where the work ends. */
  readonly state: RunState;
  /** Where the work ends, if the learner went on after the last step. */
  readonly later?: RunState | undefined;
  readonly areGoalsMet: boolean;
  readonly isCauseLeft?: boolean;
}

export interface Judgement {
  /** `patched`: the goals are met, but a part of the cause is left. */
  readonly result: 'solved' | 'harmed' | 'patched' | 'unsolved';
  readonly isPassed: boolean;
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

/** Trying things out after a harmless finish changes nothing. After a harmful one, it may be the repair. */
function* harmsOf(baseline: Baseline, { state, later, areGoalsMet }: Work): Task<Judgement['harms']> {
  if (!areGoalsMet) return yield* harmsOfUnfinished(baseline, state.world);
  const harms = yield* harmsOfFinished(baseline, state);
  return harms.length > 0 && later ? yield* harmsOfFinished(baseline, later) : harms;
}

export function* judge(baseline: Baseline, work: Work): Task<Judgement> {
  const harms = yield* harmsOf(baseline, work);
  const result = resultOf(work, harms.length > 0);
  return {
    result,
    isPassed: result === 'solved',
    harms: harms.map(({ id, text, losesData }) => ({ id, text, losesData })),
  };
}
