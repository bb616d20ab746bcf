/**
 * The Web Worker entry point for all background jobs. They share one entry, because each entry would be bundled with
 * its own copy of the simulator.
 */
import type { GradeRequest } from '#course/assignment/grade/material.ts';
import { type ValidationRequest, validateFiles } from '#course/make-exercise/validate-file.ts';
import type { Game } from '#course/models/shop-game/game.ts';
import { playGame } from '#course/models/shop-game/play.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { judgeLab, type LabRequest } from '#my-cluster/lab-check/judge.ts';
import { simulateFailures } from '#my-cluster/report/simulate.ts';
import { gradeHandIns } from './activities/results/grade-job.ts';
import { runYearsJob } from './explorables/availability/thousand-years/job.ts';
import type { YearsRequest } from './explorables/availability/thousand-years/settings.ts';
import { runComparisonJob } from './explorables/availability/three-architectures/job.ts';
import type { ComparisonRequest } from './explorables/availability/three-architectures/request.ts';
import type { JobMessage, JobRequest } from './ui/job/messages.ts';

type AnyRequest =
  | JobRequest<'arena', ComparisonRequest>
  | JobRequest<'exercise-check', ValidationRequest>
  | JobRequest<'grade', GradeRequest>
  | JobRequest<'lab-check', LabRequest>
  | JobRequest<'shop-game', Game>
  | JobRequest<'years', YearsRequest>
  | JobRequest<'my-cluster', Cluster>;

function jobResults(job: AnyRequest): Iterable<unknown> | AsyncIterable<unknown> {
  if (job.name === 'exercise-check') return validateFiles(job.request);
  if (job.name === 'grade') return gradeHandIns(job.request);
  if (job.name === 'my-cluster') return simulateFailures(job.request);
  if (job.name === 'lab-check') return [judgeLab(job.request)];
  if (job.name === 'shop-game') return [{ game: job.request, round: playGame(job.request) }];
  return job.name === 'arena' ? runComparisonJob(job.request) : runYearsJob(job.request);
}

const send = (message: JobMessage<unknown>) => postMessage(message);

async function runJob(job: AnyRequest): Promise<void> {
  for await (const part of jobResults(job)) send({ isDone: false, part });
  send({ isDone: true });
}

// Use `reportError`, because the page receives an event for a worker's uncaught error, but not for a rejected
// promise.
addEventListener('message', ({ data }: MessageEvent<AnyRequest>) => runJob(data).catch(reportError));
