/** A command that runs in the background or has been stopped with Ctrl-Z. */
import type { JobState, ShellState } from '../types.ts';
import type { Coroutine } from './coroutine.ts';

export interface Job {
  readonly number: number;
  readonly pid: number;
  readonly source: string;
  readonly coroutine: Coroutine;
  /** If set, no message is printed when the job ends. */
  isReported: boolean;
}

/** The job's state as `jobs` prints it. */
function stateOf({ coroutine }: Job): string {
  if (coroutine.exitCode === undefined) return coroutine.isStopped ? 'Stopped' : 'Running';
  if (coroutine.exitCode === 0) return 'Done';
  if (coroutine.exitCode === 143) return 'Terminated';
  if (coroutine.exitCode === 137) return 'Killed';
  return coroutine.exitCode === 130 ? 'Interrupt' : `Exit ${coroutine.exitCode}`;
}

/** The shell's job table: the background and stopped commands of each terminal session. */
export class Jobs {
  readonly #jobs = new Map<string, Job[]>();

  of(session: string): readonly Job[] {
    return this.#jobs.get(session) ?? [];
  }

  /** Adds a job. Jobs started at the prompt and jobs started by child processes are numbered separately. */
  add(session: string, newJob: Omit<Job, 'number'>): Job {
    const known = this.of(session);
    const alike = known.filter((job) => job.isReported === newJob.isReported);
    const number = Math.max(0, ...alike.map((other) => other.number)) + 1;
    const { pid, source, coroutine, isReported } = newJob;
    const job = { number, pid, source, isReported, coroutine };
    this.#jobs.set(session, [...known, job]);
    return job;
  }

  /** Finds a job by `%1`, `%+`, `%-`, PID or command prefix. Defaults to the current job. */
  find(session: string, text = '%+'): Job | undefined {
    const own = this.of(session).filter((job) => !job.isReported);
    const jobs = text.startsWith('%') && own.length > 0 ? own : this.of(session);
    const name = text.replace(/^%/, '');
    if (name === '' || name === '+' || name === '%') return jobs.at(-1);
    if (name === '-') return jobs.at(-2) ?? jobs.at(-1);
    if (/^\d+$/.test(name)) {
      return jobs.find((job) => (text.startsWith('%') ? job.number : job.pid) === Number(name));
    }
    return jobs.findLast((job) => job.source.startsWith(name));
  }

  withPid(session: string, pid: number | null | undefined): Job | undefined {
    return this.of(session).find((job) => job.pid === pid);
  }

  /** Formats a job's status line as `jobs` prints it. */
  describe(session: string, job: Job): string {
    const jobs = this.of(session);
    const mark = job === jobs.at(-1) ? '+' : job === jobs.at(-2) ? '-' : ' ';
    const suffix = stateOf(job) === 'Running' ? ' &' : '';
    return `[${job.number}]${mark}  ${stateOf(job).padEnd(24)}${job.source}${suffix}\n`;
  }

  /** Removes the jobs that have ended and returns their status lines. */
  takeEnded(session: string): string {
    const ended = this.of(session).filter((job) => job.coroutine.exitCode !== undefined);
    const text = ended.map((job) => (job.isReported ? '' : this.describe(session, job))).join('');
    const left = this.of(session).filter((job) => !ended.includes(job));
    if (left.length > 0) this.#jobs.set(session, left);
    else this.#jobs.delete(session);
    return text;
  }

  clearSession(session: string): void {
    this.#jobs.delete(session);
  }

  /** The jobs as plain data, for storing in the World. */
  get state(): ShellState['jobs'] {
    return Object.fromEntries(
      [...this.#jobs].map(([session, jobs]) => [
        session,
        jobs.map(({ coroutine, ...job }) => ({
          ...job,
          coroutine: coroutine.id,
          exitCode: coroutine.exitCode ?? null,
        })),
      ]),
    );
  }

  /** Restores the jobs from a copied World. */
  resume(state: ShellState['jobs'], coroutineOf: (job: JobState, session: string) => Coroutine): void {
    for (const [session, jobs] of Object.entries(state)) {
      const resumed = jobs.map((job) => {
        const { number, pid, source, isReported } = job;
        return { number, pid, source, isReported, coroutine: coroutineOf(job, session) };
      });
      this.#jobs.set(session, resumed);
    }
  }
}
