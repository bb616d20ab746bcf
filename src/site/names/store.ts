/**
 * Stores what the reader enters on a page, on the device (`localStorage`) or in the tab (`sessionStorage`). A page `keeps`:
 * - an `incident`, the answers and names that troubleshooting guides share: on the device;
 * - a `plan`, the names chosen beforehand for one guide: in the tab and, on request, also on the device;
 * - only `names` for its commands: in the tab.
 * Each change is applied to what is stored at that moment, so that tabs keep each other's entries.
 */
import { isObject, parseJson } from '../../course/base/json.ts';
import type { Entries, Entry, IncidentPage } from '../../course/how-to/incident.ts';
import {
  onStorageChange,
  readSessionStorage,
  readStorage,
  removeStorage,
  writeSessionStorage,
  writeStorage,
} from '../../widgets/ui/browser/web-storage.ts';

const VERSION = 1;

interface Saved {
  /** Tells two plans apart. */
  readonly id: string;
  readonly entries: Entries;
}

const isEntry = (one: unknown): one is Entry =>
  isObject(one) && typeof one.value === 'string' && Number.isFinite(one.at) && Number.isFinite(one.usedAt);

function parse(text: string | null): Saved | undefined {
  const data = parseJson(text ?? '');
  if (!isObject(data) || data.version !== VERSION || !isObject(data.entries)) return undefined;
  const entries = Object.entries(data.entries).filter((pair): pair is [string, Entry] => isEntry(pair[1]));
  return { id: String(data.id), entries: Object.fromEntries(entries) };
}

/** Of two entries with one key, takes the one that was entered later (`at`), or else used later (`usedAt`). */
function merge(device: Entries = {}, tab: Entries = {}): Entries {
  const newer = Object.entries(tab).filter(([key, { at, usedAt }]) => {
    const other = device[key];
    return !other || at > other.at || (at === other.at && usedAt > other.usedAt);
  });
  return { ...device, ...Object.fromEntries(newer) };
}

export class EntryStore {
  entries: Entries = {};
  /** Whether the entries belong on the device. */
  isOnDevice = false;
  /** Whether saving them on the device has failed. */
  isUnsaved = false;
  /** Whether the device holds another plan than this tab. */
  hasRival = false;
  readonly #keeps: IncidentPage['keeps'];
  readonly #deviceKey: string;
  readonly #tabKey: string;
  #id = Math.random().toString(36).slice(2);
  /** The tab's copy, if the browser refuses even that. */
  #inMemory: Saved | undefined;

  /** @param path The page's path, which is the same in every language. */
  constructor(path: string, keeps: IncidentPage['keeps']) {
    this.#keeps = keeps;
    this.#deviceKey = keeps === 'incident' ? 'quorate-incident' : `quorate-guide-plan ${path}`;
    this.#tabKey = keeps === 'incident' ? 'quorate-kept incident' : `quorate-kept ${path} entries`;
  }

  /** Reads the entries, and stores them with those that each of the `changes` returns. */
  update(...changes: readonly ((entries: Entries) => Entries)[]): void {
    const tab = this.#inMemory ?? parse(readSessionStorage(this.#tabKey));
    const device = this.#keeps === 'names' ? undefined : parse(readStorage(this.#deviceKey));
    // All tabs share one incident. A tab adopts the device's plan only while it has no values itself.
    const isIncident = this.#keeps === 'incident';
    const hasOwnPlan = !isIncident && Object.values(tab?.entries ?? {}).some(({ value }) => value);
    this.#id = (hasOwnPlan ? tab?.id : device?.id) ?? this.#id;
    const applies = (saved: Saved | undefined): boolean => isIncident || saved?.id === this.#id;
    this.isOnDevice = applies(device);
    this.hasRival = device !== undefined && !this.isOnDevice;
    this.entries = merge(applies(device) ? device?.entries : {}, applies(tab) ? tab?.entries : {});
    for (const change of changes) this.entries = { ...this.entries, ...change(this.entries) };
    this.isUnsaved = false;
    if (Object.keys(this.entries).length > 0) this.#save();
  }

  /** Puts this tab's plan on the device, in place of any other, or takes it off. */
  remember(isWanted: boolean): void {
    if (!isWanted) removeStorage(this.#deviceKey);
    this.isOnDevice = isWanted;
    this.#save();
    if (this.isUnsaved) this.isOnDevice = false;
  }

  clear(): void {
    if (this.isOnDevice) removeStorage(this.#deviceKey);
    writeSessionStorage(this.#tabKey, undefined);
    this.#inMemory = undefined;
    this.update();
  }

  onChangeElsewhere(listener: () => void): void {
    onStorageChange(this.#deviceKey, listener);
  }

  /** Never replaces what a later release has stored. */
  #saveOnDevice(text: string): boolean {
    const stored = readStorage(this.#deviceKey);
    const data = parseJson(stored ?? '');
    if (isObject(data) && Number(data.version) > VERSION) return false;
    return stored === text || writeStorage(this.#deviceKey, text);
  }

  /** The tab keeps a copy of an incident only while the device refuses it, so that it can be deleted in any tab. */
  #save(): void {
    const saved = { id: this.#id, entries: this.entries };
    const text = JSON.stringify({ version: VERSION, ...saved });
    this.isUnsaved = this.isOnDevice && !this.#saveOnDevice(text);
    const needsCopy = this.isUnsaved || this.#keeps !== 'incident';
    const isCopied = writeSessionStorage(this.#tabKey, needsCopy ? text : undefined);
    this.#inMemory = needsCopy && !isCopied ? saved : undefined;
  }
}
