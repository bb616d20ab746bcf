/** Gives a component the trainer's grader as a function, which runs in the worker. A call ends the one before it. */
import { useEffect, useRef } from 'preact/hooks';
import type { Grader } from '#course/assignment/grade-attempts.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useJob } from '../../ui/job/useJob.ts';
import { type GradePart, type GradeRequest, loadMaterial } from './grading.ts';

export function useGrader(tickets: readonly TicketEntry[]): Grader {
  const lang = useLang();
  const job = useJob<GradeRequest, GradePart>('grade', { keepsWorker: false });
  const waiting = useRef<{ resolve(parts: readonly GradePart[]): void; reject(error: Error): void }>();
  useEffect(() => {
    if (job.phase === 'done') waiting.current?.resolve(job.parts);
    if (job.phase === 'broken') waiting.current?.reject(new Error('The grader has stopped.'));
  }, [job.phase, job.parts]);
  return async (tasks, handIns) => {
    const material = await loadMaterial(
      { title: '', note: '', createdAt: 0, tasks: [...tasks] },
      lang,
      tickets,
    );
    return new Promise((resolve, reject) => {
      waiting.current = { resolve, reject };
      job.run({ material, handIns });
    });
  };
}
