/** Models one hour of a replication job and the data lost in a crash. */
import { lossAt, replicaAge, replicationRuns } from '#course/models/cluster/replication-timeline.ts';
import { HOUR_S, type Settings } from './settings.ts';

const BUILD_A_CLUSTER = 8;
/** The time from which the simulated run failures begin: 08:10, in seconds after 08:00. */
const FAILING_FROM_S = 600;

export function simulateHour({ crash, interval, load, failures }: Settings) {
  const runs = replicationRuns(
    { intervalMin: interval, writeMbPerS: load, failedRuns: failures, failingFromS: FAILING_FROM_S },
    HOUR_S,
  );
  const loss = lossAt(runs, crash);
  return { runs, ...loss, lostMb: loss.lostS * load, age: replicaAge(runs, HOUR_S) };
}

export type ReplicationHour = ReturnType<typeof simulateHour>;

/**
 * The answer to the prediction question: whether the loss exceeds the interval. Undefined unless the crash interrupts
 * a run.
 */
export function answerOf(settings: Settings): 'less' | 'more' | undefined {
  const { isMidRun, lostS } = simulateHour(settings);
  if (!isMidRun) return undefined;
  return lostS > settings.interval * 60 ? 'more' : 'less';
}

/** The time of day, as `08:05:00`. */
export const clockText = (seconds: number) =>
  new Date((BUILD_A_CLUSTER * HOUR_S + seconds) * 1000).toISOString().slice(11, 19);
