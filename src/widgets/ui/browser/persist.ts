import { readSessionStorage, writeSessionStorage } from './web-storage.ts';

const ASKED_KEY = 'quorate-persist-asked';

/**
 * Asks the browser not to evict this site's data, once per tab. Firefox prompts the user, which would interrupt a
 * question or a lab, so it is asked only after an action whose purpose is to keep something.
 */
export function requestPersistence({ isDeliberate = false } = {}): void {
  // No feature test tells whether a browser will prompt.
  if (!isDeliberate && /Firefox[/]/.test(navigator.userAgent)) return;
  // Plain http has no `navigator.storage`.
  if (!navigator.storage?.persist || readSessionStorage(ASKED_KEY)) return;
  if (writeSessionStorage(ASKED_KEY, 'yes')) navigator.storage.persist().catch(() => false);
}
