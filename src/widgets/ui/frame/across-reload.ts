/** Preserves unsaved input when the user reloads the page from the notice about a failed download. */
import { readSessionStorage, writeSessionStorage } from '../browser/web-storage.ts';
import { RELOAD_EVENT } from './download-notice.ts';

/** Saves the result of `read` before such a reload. Returns and clears the entries saved by the previous page load. */
export function keepAcrossReload(name: string, read: () => Record<string, string>): [string, string][] {
  const key = `quorate-reload ${location.pathname} ${name}`;
  addEventListener(RELOAD_EVENT, () => writeSessionStorage(key, new URLSearchParams(read()).toString()));
  const saved = [...new URLSearchParams(readSessionStorage(key) ?? '')];
  writeSessionStorage(key, undefined);
  return saved;
}
