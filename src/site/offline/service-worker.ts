/**
 * Serves the saved offline copies. It has no list of files and never updates a copy: the learner decides when. Until
 * then, the guides come from the server.
 */
import { LANGUAGES, type Lang, languageFolder } from '#i18n/language.ts';
import { OfflineCopies } from '#widgets/study/offline/copies.ts';
import { currentData, currentGuide, isGuide } from './guides.ts';

interface WorkerEvent {
  readonly request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}

declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
};

const root = self.registration.scope;
const copies = new OfflineCopies(root);

/** The name of the cache in which the first release stored both languages. */
const LEGACY_CACHE = `workbox-precache-v2-${root}`;

/**
 * Installs the worker. If the first release's cache exists, downloads both languages to replace it; the old copy
 * stays in use until all its tabs are closed.
 */
async function install(): Promise<void> {
  if (!(await caches.has(LEGACY_CACHE))) return self.skipWaiting();
  const catalog = await copies.fetchCatalog();
  for (const lang of LANGUAGES) await copies.save(lang, catalog[lang]);
}

async function savedFile(url: URL, path: string): Promise<Response | undefined> {
  if (url.pathname.endsWith('/')) return copies.match(`${path}index.html`);
  const file = await copies.match(path);
  if (file || !(await copies.match(`${path}/index.html`))) return file;
  return Response.redirect(`${root}${path}/${url.search}`);
}

/** `check` is the check for updates that each page's request starts. */
async function respond(request: Request, check: Promise<Lang[]> | undefined): Promise<Response> {
  const url = new URL(request.url);
  const path = url.pathname.slice(new URL(root).pathname.length);
  const saved = await savedFile(url, path);
  if (saved?.ok && check && isGuide(path)) return currentGuide(copies, path, saved, check);
  const page = request.referrer.startsWith(root) ? request.referrer.slice(root.length) : '';
  if (saved && path.endsWith('.json') && isGuide(page)) return currentData(copies, page, path, saved);
  if (saved) return saved;
  try {
    return await fetch(request);
  } catch (error) {
    if (request.destination !== 'document') throw error;
    // Redirect to the offline page, which shows which languages are saved.
    for (const page of LANGUAGES.map((lang) => `${languageFolder(lang)}offline/`))
      if (await copies.match(`${page}index.html`)) return Response.redirect(`${root}${page}?missing`);
    throw error;
  }
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('message', (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener('activate', (event) => {
  // Requests wait for the activation, so it must not wait for the server.
  copies.checkForUpdates().catch(() => {});
  event.waitUntil(Promise.all([caches.delete(LEGACY_CACHE), self.clients.claim()]));
});
self.addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  if (method !== 'GET' || !url.startsWith(root)) return;
  const check = mode === 'navigate' ? copies.checkForUpdates() : undefined;
  // The check fails without a network.
  if (check) event.waitUntil(check.catch(() => {}));
  event.respondWith(respond(event.request, check));
});
