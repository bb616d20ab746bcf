/** The entry point for all jobs. Each worker entry is bundled with its own copy of the simulator, so there is only one. */
import type { Cluster } from '../course/inspect/inventory.ts';
import { judgeLab, type LabRequest } from '../course/inspect/lab-check/judge.ts';
import { simulateFailures } from '../course/inspect/report/simulate.ts';
import { playYears } from './explorables/availability/thousand-years/job.ts';
import type { YearsRequest } from './explorables/availability/thousand-years/settings.ts';
import { playArena } from './explorables/availability/three-worlds/job.ts';
import type { ArenaRequest } from './explorables/availability/three-worlds/request.ts';
import type { JobMessage, JobRequest } from './ui/job/messages.ts';

type AnyRequest =
  | JobRequest<'arena', ArenaRequest>
  | JobRequest<'lab-check', LabRequest>
  | JobRequest<'years', YearsRequest>
  | JobRequest<'my-cluster', Cluster>;

function partsOf(job: AnyRequest): Iterable<unknown> {
  if (job.name === 'my-cluster') return simulateFailures(job.request);
  if (job.name === 'lab-check') return [judgeLab(job.request)];
  return job.name === 'arena' ? playArena(job.request) : playYears(job.request);
}

const send = (message: JobMessage<unknown>) => postMessage(message);

addEventListener('message', ({ data }: MessageEvent<AnyRequest>) => {
  for (const part of partsOf(data)) send({ isDone: false, part });
  send({ isDone: true });
});
