/** The shop's replication job, as the replication model runs it. Times are seconds after 08:00. */
import { type Run, replicationRuns } from '../../../../course/models/cluster/replication-timeline.ts';
import { clockText } from '../../../../widgets/explorables/cluster/replication/model.ts';

export const MINUTE_S = 60;
export const INTERVAL_MIN = 5;
/** High enough that a transfer is visible on the time line. */
const WRITE_MB_PER_S = 18;
const FAILING_FROM_S = 10 * MINUTE_S;

/** The runs that start between 08:00 and `untilS`. */
export function runsUntil(untilS: number, failedRuns = 0): readonly Run[] {
  const setup = {
    intervalMin: INTERVAL_MIN,
    writeMbPerS: WRITE_MB_PER_S,
    failedRuns,
    failingFromS: FAILING_FROM_S,
  };
  return replicationRuns(setup, untilS).filter(({ startS }) => startS >= 0);
}

/** `08:05`, and `08:05:30` between whole minutes. */
export const timeOfDay = (seconds: number) => clockText(seconds).replace(/:00$/, '');
