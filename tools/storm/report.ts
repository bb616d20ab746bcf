/** Runs one storm (a randomised fault test) and summarises its result. */
import { clusterOf } from './cluster.ts';
import type { StormVerdict } from './judge.ts';
import { stepText } from './steps.ts';
import { makeStorm, minimizeStorm, playStorm } from './storm.ts';

export interface StormReport extends Pick<StormVerdict, 'excuses'> {
  readonly hasCeph: boolean;
  /** The number of faults and commands that had an effect, by kind. */
  readonly kinds: Readonly<Record<string, number>>;
  /** The violated invariant and the shortest reproduction found. Absent if all invariants held. */
  readonly violation?: string;
}

/** Runs the storm of a seed. After a violation, replays it repeatedly to minimise its steps. */
export function reportStorm(seed: number): StormReport {
  const storm = makeStorm(seed);
  const { kinds, excuses, violation } = playStorm(storm);
  const { hasCeph } = clusterOf(seed);
  if (violation === undefined) return { kinds, excuses, hasCeph };
  const minimizedOutcome = playStorm(minimizeStorm(storm));
  const { what, atMs } = minimizedOutcome.violation ?? violation;
  const title = `seed ${seed}, ${clusterOf(seed).name}: ${what} at ${atMs / 1000} s`;
  return {
    kinds,
    excuses,
    hasCeph,
    violation: [title, ...minimizedOutcome.executedSteps.map((step) => `  ${stepText(step)}`)].join('\n'),
  };
}
