/** Reads and writes one versioned document in browser storage, such as the saved progress, that several tabs share. */
import { onStorageChange, tryReadStorage, writeStorage } from './web-storage.ts';

/** Where the text is stored. `load` returns null if there is none, and undefined if storage is unavailable. */
export type StorageSlot = ReturnType<typeof localSlot>;

export const localSlot = (key: string) => ({
  load: () => tryReadStorage(key),
  save: (text: string) => writeStorage(key, text),
  subscribe: (listener: () => void) => onStorageChange(key, listener),
});

/** Call `readChange` before each `save`, and merge what it returns, so that tabs keep each other's changes. */
export class StoredDocument<
  Parsed extends { readonly kind: string },
  Slot extends StorageSlot = StorageSlot,
> {
  /** The text that this tab last read or wrote. */
  text: string | null = null;
  /** Whether that text parses as `newer`: a later release wrote it, so `save` leaves it alone. */
  isNewer = false;
  /** Whether the browser refused the last write, because its storage is full or denied. */
  isRefused = false;
  readonly slot: Slot;
  readonly #parse: (text: string) => Parsed;

  constructor(slot: Slot, parse: (text: string) => Parsed) {
    this.slot = slot;
    this.#parse = parse;
  }

  get isWritable(): boolean {
    return !this.isNewer && !this.isRefused;
  }

  /** Returns what was stored elsewhere since the last read or write: null for a deletion, undefined for no change. */
  readChange(): Parsed | null | undefined {
    const text = this.slot.load();
    if (text === undefined || text === this.text) return undefined;
    this.text = text;
    const parsed = text === null ? null : this.#parse(text);
    this.isNewer = parsed?.kind === 'newer';
    return parsed;
  }

  /** Returns whether the text is now stored. */
  save(text: string): boolean {
    if (!this.isNewer) this.isRefused = !this.slot.save(text);
    if (this.isWritable) this.text = text;
    return this.isWritable;
  }
}
