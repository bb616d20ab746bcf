/** Computes the MTBF and MTTR needed for a target availability, rounded so that entering them does reach it. */
import { CLUSTER_CLASS, type SlideClass, slideClasses } from '#availability/classes.ts';
import { rangeIssue } from '#availability/issue.ts';
import { type Duration, hoursOf, roundedDuration } from '#availability/notation/time-unit.ts';
import { requiredMtbf, requiredMttr } from '#availability/required.ts';
import { type CalculatorResult, type CalculatorSettings, timeRange } from './model.ts';

/** The shortest MTBF or longest MTTR that reaches the goal while the other time stays as it is. */
export function neededTime(
  time: 'mtbf' | 'mttr',
  { convention, goal, mtbf, mttr }: CalculatorSettings,
): Duration {
  return time === 'mtbf'
    ? roundedDuration(requiredMtbf(convention, goal, hoursOf(mttr)).hours, Math.ceil)
    : roundedDuration(requiredMttr(convention, goal, hoursOf(mtbf)).hours, Math.floor);
}

export interface Advice {
  /**
   * The next availability class, or the highest that a cluster can promise if that is already reached. In that case
   * `mttr` and `mtbf` are the limits for staying in it.
   */
  readonly target: SlideClass;
  readonly isReached: boolean;
  readonly mttr: Duration;
  /** The MTBF needed for the target. Undefined if it is longer than the calculator accepts. */
  readonly mtbf: Duration | undefined;
}

export function advise(settings: CalculatorSettings, { slideClass }: CalculatorResult): Advice {
  const reached = slideClass?.availability ?? 0;
  const next = slideClasses.find(({ availability }) => availability > reached);
  const target = next && slideClass !== CLUSTER_CLASS ? next : CLUSTER_CLASS;
  const wanted = { ...settings, goal: target.availability };
  const mtbf = neededTime('mtbf', wanted);
  return {
    target,
    isReached: target === slideClass,
    mttr: neededTime('mttr', wanted),
    mtbf: rangeIssue(hoursOf(mtbf), timeRange) ? undefined : mtbf,
  };
}
