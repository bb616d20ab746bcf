/** Asks for a new password, twice and without showing it (`PVE::PTY::get_confirmed_password`). */
import type { Process, Resume, Wait } from '../types.ts';
import { fail } from './errors.ts';

/**
 * Prompts for a new password twice and returns it.
 * @throws PveError if the two entries differ
 */
export function* askNewPassword(process: Process): Generator<Wait, string, Resume> {
  const first = (yield* process.ask('Enter new password: ', true)) ?? '';
  const again = yield* process.ask('Retype new password: ', true);
  return first === again ? first : fail('Passwords do not match.');
}
