/** Reports an exception that ended a program, a builtin or a command line. */

import { NotSimulated } from '../not-simulated.ts';
import type { Shell } from './shell.ts';
import { substituteNote } from './substitutes.ts';

declare module '#simulator/kernel/types.ts' {
  interface EventMap {
    /** A program threw an exception: a bug in the simulator, not a mistake of the learner. */
    'shell.program-failed': { program: string; reason: string };
  }
}

/** EX_SOFTWARE of sysexits(3). */
const INTERNAL_ERROR = 70;

const MESSAGES = {
  de: (program: string) =>
    `Quorate: Der Simulator ist bei „${program}“ auf einen internen Fehler gestoßen. Das liegt nicht an Ihrer Eingabe.\n` +
    'Bitte wählen Sie im Menü „Abweichung melden“.\n',
  en: (program: string) =>
    `Quorate: The simulator failed while running "${program}". This is a bug in Quorate, not in your command.\n` +
    'Please choose "Report a difference" in the menu.\n',
};

/** Prints the error and returns the exit code. */
export function reportError(shell: Shell, program: string, error: unknown): number {
  if (error instanceof NotSimulated) {
    const note = substituteNote(shell, program, error.message);
    shell.streams.stderr.write(`${program} ${error.message}: not simulated yet\n${note}`);
    shell.streams.stderr.flush();
    return 1;
  }
  const { runtime, session, environment } = shell;
  const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
  runtime.ctx.emit('shell.program-failed', { program, reason }, environment.host);
  // Bypass redirections: `2>/dev/null` must not hide that the result is wrong.
  runtime.terminal.show(runtime.ctx.world, session.id, 'stderr', MESSAGES[session.readerLang](program));
  return INTERNAL_ERROR;
}
