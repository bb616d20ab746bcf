/** Runs several commands concurrently within one task worker. */
import type { Process, ProgramRun, Wait } from '../types.ts';

const POLL_MS = 100;

interface ActiveCommand {
  readonly run: ProgramRun;
  wait: Wait;
  sinceMs: number;
}

function isWaitOver({ wait, sinceMs }: ActiveCommand, nowMs: number): boolean {
  if (wait.for === 'time') return nowMs - sinceMs >= wait.ms;
  return wait.for === 'condition' ? wait.isMet() : true;
}

/** Advances a command to its next wait. Returns false if it has finished. */
function advance(command: ActiveCommand, nowMs: number): boolean {
  const step = command.run.next(command.wait.for === 'line' ? { line: null } : undefined);
  if (step.done) return false;
  Object.assign(command, { wait: step.value, sinceMs: nowMs });
  return true;
}

/** Starts the commands in order, with at most `limit` running at a time. They cannot read keyboard input. */
export function* runConcurrently({ ctx }: Process, runs: readonly ProgramRun[], limit: number): ProgramRun {
  const waiting = [...runs];
  let active: ActiveCommand[] = [];
  try {
    while (waiting.length > 0 || active.length > 0) {
      const begun = waiting.splice(0, limit - active.length);
      const fresh = begun.map(
        (run): ActiveCommand => ({ run, wait: { for: 'time', ms: 0 }, sinceMs: ctx.nowMs }),
      );
      active = [...active, ...fresh].filter(
        (command) => !isWaitOver(command, ctx.nowMs) || advance(command, ctx.nowMs),
      );
      yield { for: 'time', ms: POLL_MS };
    }
    return 0;
  } finally {
    for (const { run } of active) run.return(0);
  }
}
