/**
 * What this browser remembers from one visit to the next; nothing is sent anywhere. Where storage is switched off,
 * nothing is remembered and everything else works.
 */

/** The text kept under a name; null when there is none. */
export function remembered(name: string): string | null {
  try {
    return localStorage.getItem(name);
  } catch {
    return null;
  }
}

/** Keeps a text; false when the browser refuses. */
export function remember(name: string, text: string): boolean {
  try {
    localStorage.setItem(name, text);
    return true;
  } catch {
    return false;
  }
}

export function forget(name: string): void {
  try {
    localStorage.removeItem(name);
  } catch {
    // Nothing was kept where keeping is refused.
  }
}

/** The text that this tab keeps under a name until it is closed; null when there is none. */
export function rememberedByTab(name: string): string | null {
  try {
    return sessionStorage.getItem(name);
  } catch {
    return null;
  }
}

/** Keeps a text in this tab alone; undefined forgets it. False when the browser refuses. */
export function rememberByTab(name: string, text: string | undefined): boolean {
  try {
    if (text === undefined) sessionStorage.removeItem(name);
    else sessionStorage.setItem(name, text);
    return true;
  } catch {
    return false;
  }
}

/** Calls back when another window has changed what is kept under a name. Gives the way to stop. */
export function onRememberedElsewhere(name: string, listener: () => void): () => void {
  const hear = ({ key }: StorageEvent) => {
    // Without a key everything was cleared.
    if (key === name || key === null) listener();
  };
  addEventListener('storage', hear);
  return () => removeEventListener('storage', hear);
}
