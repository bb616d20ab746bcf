/** Keeps what the reader has entered for this tab: some of it for this page, and some for all guides. */
import { readSessionStorage, writeSessionStorage } from '../../widgets/ui/browser/web-storage.ts';
import type { FormSetup } from './fields.ts';

const keyOf = (path: string): string => `quorate-kept ${path} names`;
const read = (path: string): URLSearchParams => new URLSearchParams(readSessionStorage(keyOf(path)) ?? '');
/** The entry that names the page on which a shared value was entered. */
const sourceKey = (key: string): string => `${key} from`;

export class Entries {
  readonly #path: string;
  readonly #folder: string;
  readonly #sharedKeys: FormSetup['sharedKeys'];
  #own = new URLSearchParams();
  #shared = new URLSearchParams();

  /** @param path The page's path, which is the same in every language. */
  constructor(path: string, sharedKeys: FormSetup['sharedKeys']) {
    this.#path = path;
    this.#folder = path.replace(/[^/]+\/(index\.html)?$/, '');
    this.#sharedKeys = sharedKeys;
  }

  /** The page's own values come first, because 0.4.0 saved all names there. */
  get values(): Readonly<Record<string, string>> {
    const shared = Object.entries(this.#sharedKeys).map(([name, key]) => [name, this.#shared.get(key) ?? '']);
    return Object.fromEntries([...shared, ...this.#own]);
  }

  isFromOtherPage(name: string): boolean {
    const key = this.#sharedKeys[name];
    if (!key || this.#own.has(name) || !this.#shared.get(key)) return false;
    return this.#shared.get(sourceKey(key)) !== this.#path;
  }

  load(): void {
    this.#own = read(this.#path);
    if (this.#isSharing) this.#shared = read(this.#folder);
  }

  set(name: string, value: string): void {
    const key = this.#sharedKeys[name];
    if (key) {
      this.#own.delete(name);
      this.#shared.set(key, value);
      this.#shared.set(sourceKey(key), this.#path);
    } else this.#own.set(name, value);
    this.#save();
  }

  clear(): void {
    this.#own = new URLSearchParams();
    this.#shared = new URLSearchParams();
    this.#save();
  }

  get #isSharing(): boolean {
    return Object.keys(this.#sharedKeys).length > 0;
  }

  #save(): void {
    writeSessionStorage(keyOf(this.#path), String(this.#own) || undefined);
    if (this.#isSharing) writeSessionStorage(keyOf(this.#folder), String(this.#shared) || undefined);
  }
}
