import { readSessionStorage, writeSessionStorage } from './web-storage.ts';

const ASKED_KEY = 'quorate-persist-asked';

/** Asks the browser not to evict this site's data. It asks only once per tab, because Firefox prompts the user. */
export function requestPersistence(): void {
  // Plain http has no `navigator.storage`.
  if (!navigator.storage?.persist || readSessionStorage(ASKED_KEY)) return;
  if (writeSessionStorage(ASKED_KEY, 'yes')) navigator.storage.persist().catch(() => false);
}
