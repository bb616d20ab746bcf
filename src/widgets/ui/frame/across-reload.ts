/** Keeps unsaved input when the message about a failed download reloads the page. */
import { rememberByTab, rememberedByTab } from '../browser/browser-memory.ts';
import { RELOAD_EVENT } from './download-notice.ts';

/** Saves the result of `read` before such a reload. Returns and clears the entries saved by the previous page load. */
export function keepAcrossReload(name: string, read: () => Record<string, string>): [string, string][] {
  const key = `quorate-reload ${location.pathname} ${name}`;
  addEventListener(RELOAD_EVENT, () => rememberByTab(key, new URLSearchParams(read()).toString()));
  const kept = [...new URLSearchParams(rememberedByTab(key) ?? '')];
  rememberByTab(key, undefined);
  return kept;
}
