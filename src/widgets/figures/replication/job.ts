/** The shop's orders and its replication job, as the replication model runs it. Times are seconds after 08:00. */
import { type Loss, lossAt, type Run, replicationRuns } from '#course/models/cluster/replication-timeline.ts';
import { clockText } from '../authoring.ts';

export const MINUTE_S = 60;
export const INTERVAL_S = 5 * MINUTE_S;
/** High enough that a transfer takes a minute, and the reader can interrupt it. */
const WRITE_MB_PER_S = 24;
const FAILING_FROM_S = 10 * MINUTE_S;
/** The shop takes one order a minute, at this second. */
const ORDER_SECOND = 30;
const BUILD_A_CLUSTER = 8;
/** The moment at which the figure on a crash opens. */
export const OPENING_S = 7.75 * MINUTE_S;

export const numbersFrom = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, at) => first + at);

/** When the shop confirms an order. The first has the number 1. */
export const confirmedS = (order: number): number => (order - 1) * MINUTE_S + ORDER_SECOND;

export const ordersUntil = (seconds: number): number => Math.floor((seconds - ORDER_SECOND) / MINUTE_S) + 1;

/** `08:05` */
export const timeOfDay = (seconds: number): string =>
  clockText(((BUILD_A_CLUSTER * 60 + seconds / MINUTE_S) % (24 * 60)) * 1000);

export interface Job extends Loss {
  /** The present, or the time of the crash. */
  readonly nowS: number;
  /** The runs that have started, and the next one. */
  readonly runs: readonly Run[];
  readonly latest: Run;
  readonly next: Run;
  /** The number of the last order on PMX1, and of the last one in the replica. */
  readonly confirmed: number;
  readonly copied: number;
}

export function jobAt(nowS: number, failedRuns: number): Job {
  const setup = {
    intervalMin: INTERVAL_S / MINUTE_S,
    writeMbPerS: WRITE_MB_PER_S,
    failedRuns,
    failingFromS: FAILING_FROM_S,
  };
  // No pause between two runs is as long as an hour.
  const planned = replicationRuns(setup, nowS + 60 * MINUTE_S);
  const runs = planned.slice(0, planned.findIndex(({ startS }) => startS > nowS) + 1);
  const [latest, next] = runs.slice(-2);
  if (!latest || !next) throw new RangeError(`The job has no run before second ${nowS}.`);
  const loss = lossAt(runs, nowS);
  return {
    ...loss,
    nowS,
    runs,
    latest,
    next,
    confirmed: ordersUntil(nowS),
    copied: ordersUntil(loss.lastSyncS),
  };
}

/** What a picture shows. */
export interface Situation {
  readonly job: Job;
  /** Real seconds per second of playback, until the crash. */
  readonly speed: number;
  /** Seconds of playback since PMX1 lost power. Negative until then. */
  readonly crashAge: number;
  /** How far the ends of the replication cable have fallen. */
  readonly cut: number;
  /** The length of the time line. */
  readonly spanS: number;
}
