/** Starts child processes, and aborts a command line that exceeds a limit. */

import { Interrupted } from '../interrupted.ts';
import type { LimitExceeded } from '../limits.ts';
import type { Coroutine, CoroutineOptions } from './coroutine.ts';
import { printError, type Shell } from './shell.ts';

/** The maximum number of concurrent processes per command line: ample for real use, and few enough for a browser. */
const PROCESSES_MAX = 400;

/**
 * Starts a process. At the limit, it fails with the kernel's error and aborts the whole command line. Otherwise a
 * fork bomb such as `:(){ :|:& };:` would freeze the page.
 */
export function fork(shell: Shell, start: CoroutineOptions): Coroutine {
  const { scheduler, ctx } = shell.runtime;
  const relatives = scheduler.relatives();
  if (relatives.length < PROCESSES_MAX) return scheduler.start(ctx, start);
  printError(shell, 'fork: Resource temporarily unavailable');
  return abortLine(shell, 126);
}

/** Prints the exceeded limit to the terminal, bypassing redirections, and aborts the whole command line. */
export function stopAtLimit(shell: Shell, { message }: LimitExceeded): never {
  const { terminal, ctx } = shell.runtime;
  terminal.show(
    ctx.world,
    shell.session.id,
    'stderr',
    `Quorate: simulator limit reached, command stopped: ${message}\n`,
  );
  return abortLine(shell, 1);
}

function abortLine({ runtime: { scheduler, ctx } }: Shell, exitCode: number): never {
  // Ancestors are not killed here; the exception propagates to them.
  const waiting = scheduler.current?.ancestors ?? [];
  scheduler.kill(
    ctx,
    scheduler.relatives().filter(({ id }) => !waiting.includes(id)),
    exitCode,
  );
  throw new Interrupted(exitCode);
}
