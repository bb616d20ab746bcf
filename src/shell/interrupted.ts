import type { ProgramRun, Resume } from './types.ts';

/**
 * Thrown into a waiting program by Ctrl-C. A program can catch it around its `yield` to print a summary (as `ping`
 * does) and choose its exit code; otherwise it exits with 130. The shell also throws it to abort the whole command
 * line.
 */
export class Interrupted extends Error {
  readonly exitCode: number;

  constructor(exitCode = 130) {
    super('interrupted');
    this.exitCode = exitCode;
  }
}

/**
 * Runs a child command for a program such as `watch` or `xargs`, and delivers Ctrl-C to both. The child may handle it
 * first (`ping` prints statistics); then it is rethrown in the parent.
 */
export function* withSharedInterrupt(run: ProgramRun): ProgramRun {
  try {
    for (let step = run.next(); ;) {
      if (step.done) return step.value;
      let resume: Resume;
      try {
        resume = yield step.value;
      } catch (error) {
        step = run.throw(error);
        if (error instanceof Interrupted) throw error;
        continue;
      }
      step = run.next(resume);
    }
  } finally {
    run.return(0);
  }
}
