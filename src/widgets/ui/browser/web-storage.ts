/**
 * Guarded access to `localStorage` and `sessionStorage`; nothing is sent anywhere. If storage is disabled, nothing is
 * saved and everything else still works.
 */

/** Reads a `localStorage` entry; null if there is none, and undefined if storage is denied. */
export function tryReadStorage(name: string): string | null | undefined {
  try {
    return localStorage.getItem(name);
  } catch {
    return undefined;
  }
}

export const readStorage = (name: string): string | null => tryReadStorage(name) ?? null;

/** Writes a `localStorage` entry. Returns false if the browser refuses. */
export function writeStorage(name: string, text: string): boolean {
  try {
    localStorage.setItem(name, text);
    return true;
  } catch {
    return false;
  }
}

export function removeStorage(name: string): void {
  try {
    localStorage.removeItem(name);
  } catch {
    // If storage is blocked, there is nothing to remove.
  }
}

/** Reads an entry of this tab's `sessionStorage`; null if there is none. */
export function readSessionStorage(name: string): string | null {
  try {
    return sessionStorage.getItem(name);
  } catch {
    return null;
  }
}

/** Writes a `sessionStorage` entry, or removes it if `text` is undefined. Returns false if the browser refuses. */
export function writeSessionStorage(name: string, text: string | undefined): boolean {
  try {
    if (text === undefined) sessionStorage.removeItem(name);
    else sessionStorage.setItem(name, text);
    return true;
  } catch {
    return false;
  }
}

/** Calls the listener when another window changes this `localStorage` entry. Returns a function that unsubscribes. */
export function onStorageChange(name: string, listener: () => void): () => void {
  const onStorage = ({ key }: StorageEvent) => {
    // A null key means that the whole storage was cleared.
    if (key === name || key === null) listener();
  };
  addEventListener('storage', onStorage);
  return () => removeEventListener('storage', onStorage);
}
