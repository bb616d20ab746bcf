/** Probes whether `localStorage` has enough free space for a piece of work. */
import { forget, remember } from '../browser/browser-memory.ts';

export const PROBE_KEY = 'quorate.probe';

export function hasRoomFor(characters: number): boolean {
  const hasRoom = remember(PROBE_KEY, 'x'.repeat(characters));
  forget(PROBE_KEY);
  return hasRoom;
}
