/** Runs several commands concurrently within one task worker. */
import type { Process, Run, Wait } from '../types.ts';

const LOOK_MS = 100;

interface Going {
  readonly run: Run;
  wait: Wait;
  sinceMs: number;
}

function isOver({ wait, sinceMs }: Going, nowMs: number): boolean {
  if (wait.for === 'time') return nowMs - sinceMs >= wait.ms;
  return wait.for === 'condition' ? wait.isMet() : true;
}

/** Advances a command to its next wait. Returns false if it has finished. */
function goOn(going: Going, nowMs: number): boolean {
  const step = going.run.next(going.wait.for === 'line' ? { line: null } : undefined);
  if (step.done) return false;
  Object.assign(going, { wait: step.value, sinceMs: nowMs });
  return true;
}

/** Starts the commands in order, with at most `limit` running at a time. They cannot read keyboard input. */
export function* sideBySide({ ctx }: Process, runs: readonly Run[], limit: number): Run {
  const waiting = [...runs];
  let active: Going[] = [];
  try {
    while (waiting.length > 0 || active.length > 0) {
      const begun = waiting.splice(0, limit - active.length);
      const fresh = begun.map((run): Going => ({ run, wait: { for: 'time', ms: 0 }, sinceMs: ctx.nowMs }));
      active = [...active, ...fresh].filter((going) => !isOver(going, ctx.nowMs) || goOn(going, ctx.nowMs));
      yield { for: 'time', ms: LOOK_MS };
    }
    return 0;
  } finally {
    for (const { run } of active) run.return(0);
  }
}
