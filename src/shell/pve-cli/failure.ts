import type { Process, Run } from '../types.ts';

/**
 * The equivalent of a Perl `die` in a Proxmox VE tool. It is caught and printed at the tool's top level and never
 * escapes.
 */
export class Failure extends Error {}

export function fail(message: string): never {
  throw new Failure(message);
}

/** A parameter error that is found only while the command runs. The tool appends the command's usage. */
export class ParameterFailure extends Failure {}

/** Rejects a parameter with the upstream schema's error message. */
export function failParameter(name: string, problem: string): never {
  throw new ParameterFailure(`400 Parameter verification failed.\n${name}: ${problem}`);
}

/** Exit status of an uncaught error of the Proxmox VE tools. */
const FAILURE_EXIT = 255;

/** Runs a command. A `PveError` is printed to standard error and gives exit status 255. */
export function* catchFailure(process: Process, run: () => Run): Run {
  try {
    return yield* run();
  } catch (error) {
    if (!(error instanceof Failure) || error instanceof ParameterFailure) throw error;
    process.err(`${error.message}\n`);
    return FAILURE_EXIT;
  }
}
