/** Defines the storage interface of `ProgressStore`, and implements it with `localStorage`. */
import { isLegacyStorageKey } from '#course/progress/migrate.ts';
import { isPrerendering, whenOpened } from '../browser/prerendering.ts';
import { PROGRESS_KEY_PREFIX } from '../browser/storage-keys.ts';
import { localSlot, type StorageSlot } from '../browser/stored-document.ts';
import { readStorage, removeStorage, writeStorage } from '../browser/web-storage.ts';

export interface ProgressBackend extends StorageSlot {
  /** Returns the entries stored by the first release, by key. */
  loadReleased?(): Readonly<Record<string, string>>;
  /** Sets unreadable text aside before it is replaced. */
  backUp?(text: string): void;
  /** Removes the first release's entries and the backup. */
  clearOld?(): void;
}

function legacyKeys(): readonly string[] {
  try {
    return Object.keys(localStorage).filter(isLegacyStorageKey);
  } catch {
    return [];
  }
}

/** Creates the `localStorage` backend, with one key per installation. */
export function localBackend(): ProgressBackend {
  const key = PROGRESS_KEY_PREFIX + import.meta.env.BASE_URL.replace(/\/?$/, '/');
  const backupKey = `quorate.unreadable ${key}`;
  const slot = localSlot(key);
  return {
    ...slot,
    subscribe: (listener) => {
      // A page gets no storage events while it is prerendered or in the back/forward cache.
      addEventListener('pageshow', listener);
      if (isPrerendering()) whenOpened(listener);
      const stop = slot.subscribe(listener);
      return () => {
        removeEventListener('pageshow', listener);
        stop();
      };
    },
    loadReleased: () => Object.fromEntries(legacyKeys().map((name) => [name, readStorage(name) ?? ''])),
    backUp: (text) => void writeStorage(backupKey, text),
    clearOld: () => {
      for (const name of [...legacyKeys(), backupKey]) removeStorage(name);
    },
  };
}
