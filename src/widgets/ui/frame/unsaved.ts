/** What the browser refused to store on this page, apart from the learner record. The storage notice reports it. */
import { remember, remembered } from '../browser/browser-memory.ts';

/** Dispatched on `window` before the page exports or closes. Widgets save what they were about to save. */
export const SAVE_EVENT = 'quorate:save';

/** Dispatched on `window` when `refusedEntries` has changed. */
export const REFUSED_EVENT = 'quorate:refused';

interface RefusedEntry {
  readonly text: string;
  /** Set for work that has not been exported yet. A setting has none. */
  fileName: string | undefined;
}

/** By storage key. */
export const refusedEntries = new Map<string, RefusedEntry>();

/** Stores a text, or shows the notice and returns false. With `fileName`, the notice can export the text. */
export function storeOrReport(key: string, text: string, fileName?: string): boolean {
  remember(key, text);
  // Read back, because a refused write of the theme does not throw.
  const isStored = remembered(key) === text;
  if (isStored) refusedEntries.delete(key);
  else refusedEntries.set(key, { text, fileName });
  dispatchEvent(new Event(REFUSED_EVENT));
  return isStored;
}
