/**
 * Stores the names, answers and ticks that the reader enters on a page, for `NameForm`. The page's `mode` decides where:
 * - `incident` (troubleshooting guides): on the device, in `localStorage`, shared by all guides and tabs;
 * - `plan` (a guide that is planned beforehand): in the tab, in `sessionStorage`, and on request also on the device;
 * - `names` (any other page with commands): only in the tab.
 */
import { isObject, parseJson } from '#course/base/json.ts';
import type { Entries, Entry, IncidentPage } from '#course/how-to/incident.ts';
import { localSlot, StoredDocument } from '#widgets/ui/browser/stored-document.ts';
import { readSessionStorage, removeStorage, writeSessionStorage } from '#widgets/ui/browser/web-storage.ts';

const VERSION = 1;

interface Saved {
  readonly kind: 'found';
  /** Tells two plans apart. */
  readonly id: string;
  readonly entries: Entries;
}

const isEntry = (one: unknown): one is Entry =>
  isObject(one) && typeof one.value === 'string' && Number.isFinite(one.at) && Number.isFinite(one.usedAt);

export const validEntries = (data: unknown): Entries =>
  Object.fromEntries(
    Object.entries(isObject(data) ? data : {}).filter((pair): pair is [string, Entry] => isEntry(pair[1])),
  );

function parse(text: string): Saved | { readonly kind: 'newer' | 'none' } {
  const data = parseJson(text);
  if (isObject(data) && Number(data.version) > VERSION) return { kind: 'newer' };
  if (!isObject(data) || data.version !== VERSION || !isObject(data.entries)) return { kind: 'none' };
  return { kind: 'found', id: String(data.id), entries: validEntries(data.entries) };
}

function savedIn(text: string | null | undefined): Saved | undefined {
  const parsed = parse(text ?? '');
  return parsed.kind === 'found' ? parsed : undefined;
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
  /** Whether the device holds a different plan for this guide, which `remember` would replace. */
  hasConflictingPlan = false;
  readonly #mode: IncidentPage['mode'];
  readonly #deviceKey: string;
  readonly #device: StoredDocument<ReturnType<typeof parse>>;
  readonly #tabKey: string;
  #id = Math.random().toString(36).slice(2);
  /** The fallback for the tab's copy if `sessionStorage` is unavailable. */
  #inMemory: string | undefined;

  /** @param path The page's path, which is the same in every language. */
  constructor(path: string, mode: IncidentPage['mode']) {
    this.#mode = mode;
    this.#deviceKey = mode === 'incident' ? 'quorate-incident' : `quorate-guide-plan ${path}`;
    this.#device = new StoredDocument(localSlot(this.#deviceKey), parse);
    this.#tabKey = mode === 'incident' ? 'quorate-kept incident' : `quorate-kept ${path} entries`;
  }

  /** Reads the entries, and stores them with those that each of the `changes` returns. */
  update(...changes: readonly ((entries: Entries) => Entries)[]): void {
    const tab = savedIn(this.#inMemory ?? readSessionStorage(this.#tabKey));
    const device = this.#mode === 'names' ? undefined : savedIn(this.#device.slot.load());
    this.entries =
      this.#mode === 'incident' ? this.#joinIncident(device, tab) : this.#choosePlan(device, tab);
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
    this.#device.slot.subscribe(listener);
  }

  #joinIncident(device: Saved | undefined, tab: Saved | undefined): Entries {
    this.#id = device?.id ?? this.#id;
    this.isOnDevice = true;
    return merge(device?.entries, tab?.entries);
  }

  /** A tab adopts the device's plan only while it has no values itself. Two plans are never mixed. */
  #choosePlan(device: Saved | undefined, tab: Saved | undefined): Entries {
    const hasOwnPlan = Object.values(tab?.entries ?? {}).some(({ value }) => value);
    this.#id = (hasOwnPlan ? tab?.id : device?.id) ?? this.#id;
    this.isOnDevice = device?.id === this.#id;
    this.hasConflictingPlan = device !== undefined && !this.isOnDevice;
    return merge(this.isOnDevice ? device?.entries : {}, tab?.id === this.#id ? tab.entries : {});
  }

  /** An incident is copied to the tab only while `localStorage` fails, so that deleting it in one tab deletes it in all. */
  #save(): void {
    const text = JSON.stringify({ version: VERSION, id: this.#id, entries: this.entries });
    if (this.isOnDevice) this.#device.readChange();
    this.isUnsaved = this.isOnDevice && this.#device.slot.load() !== text && !this.#device.save(text);
    const needsCopy = this.isUnsaved || this.#mode !== 'incident';
    const isCopied = writeSessionStorage(this.#tabKey, needsCopy ? text : undefined);
    this.#inMemory = needsCopy && !isCopied ? text : undefined;
  }
}
