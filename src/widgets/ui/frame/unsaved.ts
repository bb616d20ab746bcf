/**
 * Tracks this page's failed `localStorage` writes, except those of the saved progress. The page reports them to the
 * user in its storage notice.
 */

import { requestPersistence } from '../browser/persist.ts';
import { readStorage, removeStorage, writeStorage } from '../browser/web-storage.ts';

/** Dispatched on `window` before the page exports or closes, so that widgets flush pending saves. */
export const SAVE_EVENT = 'quorate:save';

/** Dispatched on `window` when `refusedEntries` has changed. */
export const REFUSED_EVENT = 'quorate:refused';

interface RefusedEntry {
  readonly text: string;
  /** The export file name. The user's work has one; a setting does not. */
  readonly fileName: string | undefined;
  readonly fileText: () => string;
  isExported: boolean;
}

/** The entries that the browser refused to store, by storage key. */
export const refusedEntries = new Map<string, RefusedEntry>();

/**
 * Writes text to `localStorage`, or shows the storage notice and returns false. Pass a `fileName` for the user's
 * work: leaving the page then needs confirmation, and the notice offers `fileText()` for download.
 */
export function storeOrReport(key: string, text: string, fileName?: string, fileText = () => text): boolean {
  writeStorage(key, text);
  // Read back, because a refused write of the theme does not throw.
  const isStored = readStorage(key) === text;
  if (isStored && fileName) requestPersistence();
  if (isStored) refusedEntries.delete(key);
  else if (refusedEntries.get(key)?.text !== text)
    refusedEntries.set(key, { text, fileName, fileText, isExported: false });
  dispatchEvent(new Event(REFUSED_EVENT));
  return isStored;
}

/** The latest text under a key, even if the browser has refused it. */
export function readStored(key: string): string | undefined {
  return refusedEntries.get(key)?.text ?? readStorage(key) ?? undefined;
}

export function removeStored(key: string): void {
  removeStorage(key);
  if (refusedEntries.delete(key)) dispatchEvent(new Event(REFUSED_EVENT));
}

/** Returns the unsaved entries that hold the user's work rather than a setting. */
export const refusedWork = () => [...refusedEntries.values()].filter(({ fileName }) => fileName);

/**
 * Returns the unsaved work as files and marks it as exported. Entries that belong to the same file yield it only
 * once.
 */
export function exportRefusedWork(): readonly { readonly name: string; readonly text: string }[] {
  const names = new Map<string, string>();
  for (const entry of refusedEntries.values()) {
    if (entry.fileName) names.set(entry.fileText(), entry.fileName);
    entry.isExported = true;
  }
  return [...names].map(([text, name]) => ({ name, text }));
}
