/** Probes whether `localStorage` has enough free space for a piece of work. */
import { removeStorage, writeStorage } from '../browser/web-storage.ts';

export const PROBE_KEY = 'quorate.probe';

export function hasStorageSpaceFor(characters: number): boolean {
  const hasSpace = writeStorage(PROBE_KEY, 'x'.repeat(characters));
  removeStorage(PROBE_KEY);
  return hasSpace;
}
