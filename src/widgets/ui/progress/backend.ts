/** The storage backend of the saved progress. */
import { isLegacyStorageKey } from '../../../course/progress/migrate.ts';
import { isPrerendering, whenOpened } from '../browser/prerendering.ts';
import { onStorageChange, readStorage, removeStorage, writeStorage } from '../browser/web-storage.ts';

export interface ProgressBackend {
  /**
   * Returns the stored record as serialised by `formatProgress`; null if nothing is stored, undefined if storage cannot
   * be read.
   */
  load(): string | null | undefined;
  /** Stores the serialised record. Returns false if that failed. */
  save(text: string): boolean;
  /** Calls the listener when the text is changed externally. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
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

/**
 * Creates the `localStorage` backend, with one key per installation and learner. A named learner does not inherit the
 * first release's data.
 */
export function localBackend(learner?: string): ProgressBackend {
  const base = import.meta.env.BASE_URL.replace(/\/?$/, '/');
  const key = `quorate.record ${base}${learner === undefined ? '' : ` ${learner}`}`;
  const backupKey = `quorate.unreadable ${key}`;
  const oldKeys = () => (learner === undefined ? legacyKeys() : []);
  return {
    load: () => {
      try {
        return localStorage.getItem(key);
      } catch {
        return undefined;
      }
    },
    save: (text) => writeStorage(key, text),
    subscribe: (listener) => {
      // A page gets no storage events while it is prerendered or in the back/forward cache.
      addEventListener('pageshow', listener);
      if (isPrerendering()) whenOpened(listener);
      const stop = onStorageChange(key, listener);
      return () => {
        removeEventListener('pageshow', listener);
        stop();
      };
    },
    loadReleased: () => Object.fromEntries(oldKeys().map((name) => [name, readStorage(name) ?? ''])),
    backUp: (text) => void writeStorage(backupKey, text),
    clearOld: () => {
      for (const name of [...oldKeys(), backupKey]) removeStorage(name);
    },
  };
}
