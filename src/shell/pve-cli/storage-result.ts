/** Turns a refusal of the simulator's storage layer into the error of a Proxmox VE tool. */
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { StorageResult } from '#simulator/storage/types.ts';
import { fail } from './errors.ts';

/**
 * Returns the value of a storage operation's result.
 * @throws PveError if the operation failed
 */
export function valueOrFail<T>(result: StorageResult<T>): T {
  return result.ok ? result.value : fail(storageRefusalText(result.refusal));
}
