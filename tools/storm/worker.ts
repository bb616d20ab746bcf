/** Worker thread: runs storms (randomised fault tests) until no seeds are left, and posts each report. */
import { parentPort, workerData } from 'node:worker_threads';
import * as z from 'zod/mini';
import { reportStorm } from './report.ts';

/** The worker's input: `next` is a shared counter of the next unused seed, and `until` is the exclusive upper bound. */
const workerDataSchema = z.object({ until: z.int(), next: z.instanceof(Int32Array) });

const { until, next } = workerDataSchema.parse(workerData);
const takeSeed = () => Atomics.add(next, 0, 1);
for (let seed = takeSeed(); seed < until; seed = takeSeed()) parentPort?.postMessage(reportStorm(seed));
