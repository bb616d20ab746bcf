/** Finds out in advance whether the browser will store a piece of work. */
import { forget, remember } from '../browser/browser-memory.ts';

export const PROBE_KEY = 'quorate.probe';

export function hasRoomFor(characters: number): boolean {
  const hasRoom = remember(PROBE_KEY, 'x'.repeat(characters));
  forget(PROBE_KEY);
  return hasRoom;
}
