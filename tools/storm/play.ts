/** Runs storms (randomised fault tests) in parallel on worker threads. */
import { Worker } from 'node:worker_threads';
import type { StormReport } from './report.ts';

/** Selects `count` consecutive seeds, beginning with `from`. */
export interface StormOptions {
  readonly from: number;
  readonly count: number;
  /** The number of worker threads. */
  readonly workers: number;
}

function runWorker(workerData: object, onReport: (report: StormReport) => void): Promise<void> {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { workerData });
  worker.on('message', onReport);
  return new Promise((resolve, reject) => worker.on('error', reject).on('exit', () => resolve()));
}

/** Runs one storm per seed and passes each result to `onReport`. Returns the elapsed seconds. */
export async function playStorms(
  { from, count, workers }: StormOptions,
  onReport: (report: StormReport) => void,
): Promise<number> {
  const started = process.hrtime.bigint();
  // Some clusters take longer than others, so workers take their next seed from a shared counter.
  const next = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)).fill(from);
  const seedQueue = { until: from + count, next };
  await Promise.all(Array.from({ length: workers }, () => runWorker(seedQueue, onReport)));
  return Number(process.hrtime.bigint() - started) / 1e9;
}
