/**
 * Propagates `NotLoaded`, the error for code that has not been downloaded yet, out of the shell. It is recorded here
 * because many places catch a program's errors.
 */
import { NotLoaded } from '../simulator/kernel/not-loaded.ts';

let missing: NotLoaded | undefined;

export function throwNotLoaded(what: string, load: () => Promise<unknown>): never {
  const error = new NotLoaded(what, load);
  missing ??= error;
  throw error;
}

/** Runs `act`, and throws NotLoaded if it needed missing code, even if that error was caught on the way. */
export function failOnMissingCode(act: () => void): void {
  missing = undefined;
  try {
    act();
  } catch (error) {
    throw missing ?? error;
  }
  if (missing) throw missing;
}
