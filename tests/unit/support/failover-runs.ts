/** Failovers of a two-node cluster with a QDevice, against which tests check the times that the course states. */
import { measureFailover, type Victim } from '#simulator/experiments/failover.ts';
import { presets } from '#simulator/scenarios/presets.ts';

/**
 * The number of simulated failovers. In half of them the failed node is the CRM master, as it would be by chance with
 * two nodes.
 */
const RUNS = 50;

/** Times in whole seconds since the power cut. */
interface Milestones {
  /** The HA manager starts fencing the node. */
  readonly fenceS: number;
  /** The HA manager has acquired the node's lock. */
  readonly recoveryS: number;
  readonly startedS: number;
  readonly answeredS: number;
}

interface Run extends Milestones {
  readonly victim: Victim;
}

const seconds = (ms: number): number => Math.round(ms / 1000);

function measureRun(index: number): Run {
  const victim = index % 2 === 0 ? 'other' : 'master';
  const run = measureFailover(presets['pair-qdevice'], index + 1, victim);
  return {
    victim,
    fenceS: seconds(run.fenceMs),
    recoveryS: seconds(run.recoveryMs),
    startedS: seconds(run.startedMs),
    answeredS: seconds(run.answeredMs),
  };
}

export const failoverRuns: readonly Run[] = Array.from({ length: RUNS }, (_, index) => measureRun(index));

/** Returns the median time until a milestone, in seconds. */
export function medianS(victim: Victim, milestone: keyof Milestones): number {
  const times = failoverRuns
    .filter((run) => run.victim === victim)
    .map((run) => run[milestone])
    .sort((a, b) => a - b);
  return times[Math.floor(times.length / 2)] ?? Number.NaN;
}
