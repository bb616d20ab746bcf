/** Saves, updates and removes the site's offline copies. This code runs in the page, not in the service worker. */

import type { Lang } from '#i18n/language.ts';
import { requestPersistence } from '../../ui/browser/persist.ts';
import { OfflineCopies, outdatedLanguages, type Versions } from './copies.ts';
import type { Catalog } from './pack.ts';

export const siteCopies = () => new OfflineCopies(new URL(import.meta.env.BASE_URL, location.href).href);

/**
 * Returns the languages to download: `lang` and every language whose copy is outdated. They must be updated together,
 * because they share one list of search index files.
 */
export function languagesToLoad(lang: Lang, saved: Versions, catalog: Catalog): Lang[] {
  return [...new Set([lang, ...outdatedLanguages(saved, catalog)])];
}

async function startWorker(root: string): Promise<void> {
  const registration = await navigator.serviceWorker.register(`${root}service-worker.js`);
  const worker = registration.installing ?? registration.waiting ?? registration.active;
  await new Promise<void>((resolve, reject) => {
    const check = () => {
      if (worker?.state === 'installed') worker.postMessage('activate');
      if (worker?.state === 'activated') resolve();
      if (!worker || worker.state === 'redundant') reject(new Error('The service worker did not start.'));
    };
    worker?.addEventListener('statechange', check);
    check();
  });
}

export async function saveCopy(lang: Lang, onProgress: (bytes: number) => void): Promise<void> {
  const copies = siteCopies();
  const catalog = await copies.fetchCatalog();
  const languages = languagesToLoad(lang, await copies.savedVersions(), catalog);
  await startWorker(copies.root);
  let done = 0;
  for (const one of languages) {
    await copies.save(one, catalog[one], (bytes) => onProgress(done + bytes));
    done += catalog[one].bytes;
  }
  // Asks the browser not to evict the copy. It works without that permission too.
  requestPersistence({ isDeliberate: true });
}

export async function removeCopy(lang: Lang): Promise<void> {
  const copies = siteCopies();
  await copies.remove(lang);
  if (Object.keys(await copies.savedVersions()).length > 0) return;
  const registration = await navigator.serviceWorker.getRegistration(copies.root);
  if (registration?.scope === copies.root) await registration.unregister();
}
