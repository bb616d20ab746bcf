/**
 * Models the runs of one replication job and the data that a crash would lose. A test compares the schedule with the
 * simulator's.
 */

/** Pauses after failed runs of pvesr, in minutes. The last one repeats. */
const RETRY_MINUTES = [5, 10, 15, 30] as const;
/** The throughput of a 1 Gbit/s link. */
const LINK_MB_PER_S = 125;
/** The duration of a run that transfers no data. */
export const OVERHEAD_S = 2;
const MINUTE_S = 60;

export interface JobSetup {
  readonly intervalMin: number;
  /** How fast the guest writes to blocks that it has not changed since the last snapshot. */
  readonly writeMbPerS: number;
  /** The number of consecutive runs that fail, starting at `failingFromS`. */
  readonly failedRuns: number;
  readonly failingFromS: number;
  /** The speed of a transfer. Defaults to that of a 1 Gbit/s link. */
  readonly linkMbPerS?: number;
  /** The number of guests that share `writeMbPerS`. A node runs their jobs in turn, so they count as one long run. */
  readonly jobs?: number;
}

export interface Run {
  readonly startS: number;
  readonly endS: number;
  /** FailCount after this run: 0 if it succeeded. */
  readonly failCount: number;
}

export function nextStartS({ startS, endS, failCount }: Run, intervalS: number): number {
  const retryMin = RETRY_MINUTES[Math.min(failCount, RETRY_MINUTES.length) - 1];
  const dueS = retryMin ? startS + retryMin * MINUTE_S : (Math.floor(startS / intervalS) + 1) * intervalS;
  // The scheduler starts jobs on the minute, and never while the previous run is going on.
  return Math.max(dueS, Math.ceil(endS / MINUTE_S) * MINUTE_S);
}

/** Returns the runs that start before `untilS`. The list begins with a successful run one interval before second 0. */
export function replicationRuns(setup: JobSetup, untilS: number): readonly Run[] {
  const { linkMbPerS = LINK_MB_PER_S, jobs = 1 } = setup;
  const intervalS = setup.intervalMin * MINUTE_S;
  const runs: Run[] = [{ startS: -intervalS, endS: -intervalS, failCount: 0 }];
  let [syncedS, failures, startS] = [-intervalS, 0, 0];
  while (startS < untilS) {
    const fails = startS >= setup.failingFromS && failures < setup.failedRuns;
    const transferS = fails ? 0 : ((startS - syncedS) * setup.writeMbPerS) / linkMbPerS;
    if (fails) failures += 1;
    else syncedS = startS;
    const run = { startS, endS: startS + jobs * OVERHEAD_S + transferS, failCount: fails ? failures : 0 };
    runs.push(run);
    startS = nextStartS(run, intervalS);
  }
  return runs;
}

export interface Loss {
  /** The start of the last successful run: the state that the replica has. */
  readonly lastSyncS: number;
  readonly lostS: number;
  readonly failCount: number;
  /** Whether a run was in progress. Its data is not usable. */
  readonly isMidRun: boolean;
}

export function lossAt(runs: readonly Run[], crashS: number): Loss {
  const finished = runs.filter(({ endS }) => endS <= crashS);
  const lastSyncS = finished.findLast(({ failCount }) => failCount === 0)?.startS ?? 0;
  return {
    lastSyncS,
    lostS: crashS - lastSyncS,
    failCount: finished.at(-1)?.failCount ?? 0,
    isMidRun: runs.some(({ startS, endS, failCount }) => !failCount && startS < crashS && crashS < endS),
  };
}

type Point = readonly [atS: number, ageS: number];

/** The age of the replica from the end of the run at second 0 until `untilS`: a sawtooth, with its mean and peak. */
export function replicaAge(runs: readonly Run[], untilS: number) {
  const successes = runs.filter(({ startS, endS, failCount }) => !failCount && startS >= 0 && endS < untilS);
  const teeth = successes.map(({ startS, endS }, index): readonly [Point, Point] => {
    const nextS = successes[index + 1]?.endS ?? untilS;
    return [
      [endS, endS - startS],
      [nextS, nextS - startS],
    ];
  });
  const area = teeth.reduce(
    (sum, [[fromS, low], [toS, high]]) => sum + ((toS - fromS) * (low + high)) / 2,
    0,
  );
  const points = teeth.flat();
  return {
    points,
    meanS: area / (untilS - (successes[0]?.endS ?? 0)),
    worstS: Math.max(...points.map(([, ageS]) => ageS)),
  };
}
