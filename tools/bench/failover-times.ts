/** Measures a guest's failover in a three-node cluster, in simulated milliseconds from its node's power loss. */
import { type FailoverRun, measureFailover, type Victim } from '#simulator/experiments/failover.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { repetitions } from './effort.ts';
import { quantile } from './measure.ts';

const FAILOVERS = repetitions(200);

interface Spread {
  readonly min: number;
  readonly median: number;
  readonly max: number;
}

/** The time until the guest starts, and until it responds. */
type FailoverTimes = Record<'startedMs' | 'answeredMs', Spread>;

function spread(values: readonly number[]): Spread {
  return { min: Math.min(...values), median: quantile(values, 0.5), max: Math.max(...values) };
}

function failovers(victim: Victim): FailoverTimes {
  const runs = Array.from(
    { length: FAILOVERS },
    (_, at): FailoverRun => measureFailover(presets.trio, at + 1, victim),
  );
  return {
    startedMs: spread(runs.map(({ startedMs }) => startedMs)),
    answeredMs: spread(runs.map(({ answeredMs }) => answeredMs)),
  };
}

/** Keyed by whether the failed node was the HA master. */
export function measureFailoverTimes(): Record<Victim, FailoverTimes> {
  return { other: failovers('other'), master: failovers('master') };
}
