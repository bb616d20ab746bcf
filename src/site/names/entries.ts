/**
 * Keeps what the reader has entered for this tab: some of it for this page, and some for all guides. On request, it also
 * keeps a page's entries on the device.
 */
import {
  onStorageChange,
  readSessionStorage,
  readStorage,
  removeStorage,
  writeSessionStorage,
  writeStorage,
} from '../../widgets/ui/browser/web-storage.ts';
import type { FormSetup } from './fields.ts';

const keyOf = (path: string): string => `quorate-kept ${path} names`;
const read = (path: string): URLSearchParams => new URLSearchParams(readSessionStorage(keyOf(path)) ?? '');
/** The entry that names the page on which a shared value was entered. */
const sourceKey = (key: string): string => `${key} from`;

/** The entry with the time of the last answer or tick. */
const ANSWERED_AT = 'answered:at';
/** Older answers probably belong to another incident. */
const INCIDENT_MS = 12 * 3_600_000;

export class Entries {
  /** Whether the answers and ticks were too old when the page was loaded, so that they count only on request. */
  isSetAside = false;
  readonly #path: string;
  readonly #folder: string;
  readonly #deviceKey: string;
  readonly #sharedKeys: FormSetup['sharedKeys'];
  #own = new URLSearchParams();
  #shared = new URLSearchParams();

  /** @param path The page's path, which is the same in every language. */
  constructor(path: string, sharedKeys: FormSetup['sharedKeys']) {
    this.#path = path;
    this.#folder = path.replace(/[^/]+\/(index\.html)?$/, '');
    this.#deviceKey = `quorate-plan ${path}`;
    this.#sharedKeys = sharedKeys;
  }

  /** The page's own values come first, because 0.4.0 saved all names there. */
  get values(): Readonly<Record<string, string>> {
    const shared = Object.entries(this.#sharedKeys).map(([name, key]) => [name, this.#shared.get(key) ?? '']);
    return Object.fromEntries([...shared, ...this.#own]);
  }

  get answeredAt(): Date | undefined {
    const time = Number(this.#own.get(ANSWERED_AT));
    return time > 0 ? new Date(time) : undefined;
  }

  get isRemembered(): boolean {
    return readStorage(this.#deviceKey) !== null;
  }

  isFromOtherPage(name: string): boolean {
    const key = this.#sharedKeys[name];
    if (!key || this.#own.has(name) || !this.#shared.get(key)) return false;
    return this.#shared.get(sourceKey(key)) !== this.#path;
  }

  load(): void {
    const remembered = readStorage(this.#deviceKey);
    this.#own = remembered === null ? read(this.#path) : new URLSearchParams(remembered);
    if (this.#isSharing) this.#shared = read(this.#folder);
    this.#adoptUnshared();
    this.isSetAside = Date.now() - Number(this.answeredAt ?? Date.now()) > INCIDENT_MS;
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

  noteAnswer(): void {
    this.isSetAside = false;
    this.set(ANSWERED_AT, String(Date.now()));
  }

  clear(): void {
    this.#own = new URLSearchParams();
    this.#shared = new URLSearchParams();
    this.isSetAside = false;
    this.#save();
  }

  remember(isWanted: boolean): void {
    if (isWanted) writeStorage(this.#deviceKey, String(new URLSearchParams(this.values)));
    else removeStorage(this.#deviceKey);
    this.#saveInTab();
  }

  onChangeElsewhere(listener: () => void): void {
    onStorageChange(this.#deviceKey, () => {
      // If another tab has removed the entries from the device, this one keeps its own.
      this.#saveInTab();
      listener();
    });
  }

  get #isSharing(): boolean {
    return Object.keys(this.#sharedKeys).length > 0;
  }

  /** Takes back the names that this page shared in an earlier release, and shares no longer. */
  #adoptUnshared(): void {
    for (const [key, value] of [...this.#shared]) {
      const [, name] = key.split(':');
      const wasEnteredHere = this.#shared.get(sourceKey(key)) === this.#path;
      if (!name || !wasEnteredHere || Object.values(this.#sharedKeys).includes(key)) continue;
      this.#own.set(name, value);
      this.#shared.delete(key);
    }
  }

  #save(): void {
    this.remember(this.isRemembered);
  }

  #saveInTab(): void {
    writeSessionStorage(keyOf(this.#path), String(this.#own) || undefined);
    if (this.#isSharing) writeSessionStorage(keyOf(this.#folder), String(this.#shared) || undefined);
  }
}
