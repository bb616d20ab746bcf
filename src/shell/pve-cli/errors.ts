import type { Process, ProgramRun, Resume, Wait } from '../types.ts';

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

/** Runs a step, and puts `prefix` before the message of its `PveError`. */
export function* prefixError<T>(
  prefix: string,
  step: Generator<Wait, T, Resume>,
): Generator<Wait, T, Resume> {
  try {
    return yield* step;
  } catch (error) {
    throw error instanceof PveError ? new PveError(`${prefix}: ${error.message}`) : error;
  }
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
