import type { Process, ProgramRun } from '../types.ts';

/**
 * The equivalent of a Perl `die` in a Proxmox VE tool. It is caught and printed at the tool's top level and never
 * escapes.
 */
export class PveError extends Error {}

export function fail(message: string): never {
  throw new PveError(message);
}

/** A parameter error that is found only while the command runs. The tool appends the command's usage. */
export class PveParameterError extends PveError {}

/** Rejects a parameter with the upstream schema's error message. */
export function failParameter(name: string, problem: string): never {
  throw new PveParameterError(`400 Parameter verification failed.\n${name}: ${problem}`);
}

/** Exit status of an uncaught error of the Proxmox VE tools. */
const FAILURE_EXIT = 255;

/** Runs a command. A `PveError` is printed to standard error and gives exit status 255. */
export function* catchPveError(process: Process, run: () => ProgramRun): ProgramRun {
  try {
    return yield* run();
  } catch (error) {
    if (!(error instanceof PveError) || error instanceof PveParameterError) throw error;
    process.err(`${error.message}\n`);
    return FAILURE_EXIT;
  }
}
