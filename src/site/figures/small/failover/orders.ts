/** Six orders around a failure of PMX1, and which of them replication has copied to PMX2. */
import { REPLICATION_MINUTES } from '../../../../course/models/architecture/mean-times.ts';
import { lossAt, replicationRuns } from '../../../../course/models/cluster/replication-timeline.ts';

export { REPLICATION_MINUTES };

/** When each order arrives and when PMX1 fails, in seconds since a replication run. */
const ORDER_SECONDS = [60, 150, 240, 420, 900, 1020];
const FAILURE_S = 480;

const JOB = { intervalMin: REPLICATION_MINUTES, writeMbPerS: 1, failedRuns: 0, failingFromS: 0 };

/** Whether what the shop wrote at `writtenS` has reached the replica by `nowS`. */
export function isReplicated(writtenS: number, nowS: number): boolean {
  return writtenS <= lossAt(replicationRuns(JOB, nowS), nowS).lastSyncS;
}

export const ORDERS = ORDER_SECONDS.map((atS, index) => ({
  number: index + 1,
  isOnFailedNode: atS <= FAILURE_S,
  isOnSurvivor: atS > FAILURE_S || isReplicated(atS, FAILURE_S),
}));
