/** Takes over what releases up to 1.0.1 stored: URL-encoded values for each page, and those that the guides shared. */
import { type Entries, type Entry, itemsOf, namesOf, storageKey } from '../../course/how-to/incident.ts';
import {
  readSessionStorage,
  readStorage,
  removeStorage,
  writeSessionStorage,
} from '../../widgets/ui/browser/web-storage.ts';
import type { FormSetup } from './fields.ts';
import type { EntryStore } from './store.ts';

const tabKey = (path: string): string => `quorate-kept ${path} names`;
const folderOf = (path: string): string => path.replace(/[^/]+\/(index\.html)?$/, '');

function entriesFrom(setup: FormSetup, path: string, own: URLSearchParams, now: number): Entries {
  // Single answers had no time, so none is asked again for its age. The page's time decides whether they are set aside.
  const usedAt = Number(own.get('answered:at')) || now;
  const keys = [...namesOf(setup), ...itemsOf(setup).map(({ key }) => key)];
  const entries: Record<string, Entry> = {};
  const add = (key: string | undefined, value: string, from: string): void => {
    if (key && value && keys.includes(key))
      entries[storageKey(setup, key)] = { value, at: now, usedAt, from };
  };
  const shared = new URLSearchParams(
    setup.keeps === 'names' ? '' : (readSessionStorage(tabKey(folderOf(path))) ?? ''),
  );
  for (const [key, value] of shared) {
    const source = shared.get(`${key} from`);
    const from = source === path ? setup.id : (source ?? '');
    // A name that the page shared only in an earlier release comes back if it was entered here.
    const former = source === path || !key.includes(':') ? key.split(':').at(-1) : undefined;
    add(keys.find((name) => setup.sharedKeys[name] === key) ?? setup.formerKeys[key] ?? former, value, from);
  }
  for (const [key, value] of own) add(key.includes(':') ? setup.formerKeys[key] : key, value, setup.id);
  return entries;
}

/** What is stored in today's format comes first. The earlier entries are removed once their successors are safe. */
export function takeOverEarlier(store: EntryStore, setup: FormSetup, path: string): void {
  const remembered = readStorage(`quorate-plan ${path}`);
  const own = new URLSearchParams(remembered ?? readSessionStorage(tabKey(path)) ?? '');
  store.update((stored) => ({ ...entriesFrom(setup, path, own, Date.now()), ...stored }));
  if (remembered !== null && !store.hasRival) store.remember(true);
  if (store.isUnsaved) return;
  if (store.isOnDevice) removeStorage(`quorate-plan ${path}`);
  writeSessionStorage(tabKey(path), undefined);
}

/** Otherwise the guides that the reader has not opened since would bring a deleted incident back. */
export function removeEarlier(path: string): void {
  const prefix = `quorate-kept ${folderOf(path)}`;
  writeSessionStorage(tabKey(folderOf(path)), undefined);
  try {
    for (const key of Object.keys(sessionStorage))
      if (key.startsWith(prefix) && key.endsWith(' names')) sessionStorage.removeItem(key);
  } catch {
    // If storage is blocked, there is nothing to remove.
  }
}
