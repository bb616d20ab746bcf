/**
 * Stores offline copies of the site in the Cache API, with one cache per language and version. Both the pages and the
 * service worker use this class.
 */
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { CATALOG_PATH, type Catalog, type Offer, unpack } from './pack.ts';

/**
 * The cache entry that marks a copy as the one in use. It is written last, so an interrupted download changes
 * nothing.
 */
const MARKER = 'offline/in-use';

/** The cache entry that marks a copy for which the server has offered another version. */
const OUTDATED_MARKER = 'offline/outdated';

export type Versions = Readonly<Partial<Record<Lang, string>>>;

export function outdatedLanguages(saved: Versions, catalog: Catalog): Lang[] {
  return LANGUAGES.filter((lang) => saved[lang] !== undefined && saved[lang] !== catalog[lang].version);
}

export class OfflineCopies {
  /** The absolute URL of the site's root. */
  readonly root: string;

  constructor(root: string) {
    this.root = root;
  }

  async fetchCatalog(): Promise<Catalog> {
    return (await this.#fetch(CATALOG_PATH)).json();
  }

  async savedVersions(): Promise<Versions> {
    const names = await this.#namesInUse();
    return Object.fromEntries(names.reverse().map((name) => name.split(' ').slice(-2)));
  }

  /** Asks the server which copies are outdated, and marks them for the time when it cannot be reached. */
  async checkForUpdates(): Promise<Lang[]> {
    const catalog = await this.fetchCatalog();
    // A download or removal holds the lock. It makes the marks unnecessary, and a page must not wait for it.
    return navigator.locks.request(this.#prefix(), { ifAvailable: true }, async (lock) => {
      const saved = await this.savedVersions();
      const outdated = outdatedLanguages(saved, catalog);
      for (const lang of LANGUAGES.filter((one) => lock && saved[one])) {
        const cache = await caches.open(`${this.#prefix(lang)}${saved[lang]}`);
        const marker = this.root + OUTDATED_MARKER;
        // If storage is full, the answer still holds for this page.
        if (outdated.includes(lang)) await cache.put(marker, new Response()).catch(() => {});
        else await cache.delete(marker);
      }
      return outdated;
    });
  }

  /** Whether the last check that reached the server found a language's copy outdated. */
  async isKnownOutdated(lang: Lang): Promise<boolean> {
    const cacheName = `${this.#prefix(lang)}${(await this.savedVersions())[lang]}`;
    return (await caches.match(this.root + OUTDATED_MARKER, { cacheName })) !== undefined;
  }

  /**
   * Downloads a language's offline pack and makes it the copy in use. `onProgress` receives the bytes downloaded so
   * far.
   */
  async save(lang: Lang, offer: Offer, onProgress?: (bytes: number) => void): Promise<void> {
    let received = 0;
    const counter = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, controller) {
        received += chunk.length;
        onProgress?.(received);
        controller.enqueue(chunk);
      },
    });
    await this.#locked(async () => {
      if ((await this.savedVersions())[lang] === offer.version) return;
      const name = `${this.#prefix(lang)}${offer.version}`;
      const { body } = await this.#fetch(offer.path);
      try {
        const cache = await caches.open(name);
        for await (const [path, file] of unpack(new Response(body?.pipeThrough(counter))))
          await cache.put(this.root + path, file);
        await cache.put(this.root + MARKER, new Response());
      } catch (error) {
        await caches.delete(name);
        throw error;
      }
      // The previous version stays until the next update: a lab in another tab may still load its scripts.
      for (const old of await this.#names(lang)) {
        if (old === name) continue;
        const wasInUse = await (await caches.open(old)).delete(this.root + MARKER);
        if (!wasInUse) await caches.delete(old);
      }
    });
  }

  async remove(lang: Lang): Promise<void> {
    await this.#locked(async () => {
      for (const name of await this.#names(lang)) await caches.delete(name);
    });
  }

  /** Looks up a saved file. A file with a content hash in its name may also come from the previous version. */
  async match(path: string): Promise<Response | undefined> {
    const isHashed = /^_astro\/|\.pf_\w+$/.test(path);
    for (const cacheName of await (isHashed ? this.#names() : this.#namesInUse())) {
      const file = await caches.match(this.root + path, { cacheName });
      if (file) return file;
    }
    return undefined;
  }

  #prefix(lang?: Lang): string {
    return `quorate-offline ${this.root} ${lang ? `${lang} ` : ''}`;
  }

  /** Returns the cache names of one language or of all, newest first. */
  async #names(lang?: Lang): Promise<string[]> {
    return (await caches.keys()).filter((name) => name.startsWith(this.#prefix(lang))).reverse();
  }

  async #namesInUse(): Promise<string[]> {
    const names = await this.#names();
    const markers = await Promise.all(
      names.map((cacheName) => caches.match(this.root + MARKER, { cacheName })),
    );
    return names.filter((_, index) => markers[index]);
  }

  async #fetch(path: string): Promise<Response> {
    const response = await fetch(this.root + path, { cache: 'no-store' });
    if (!response.ok) throw new Error(`${path}: HTTP ${response.status}`);
    return response;
  }

  async #locked(work: () => Promise<void>): Promise<void> {
    await navigator.locks.request(this.#prefix(), work);
  }
}
