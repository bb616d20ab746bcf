/**
 * A learner's `localStorage` entries, protected against Moodle, which clears that storage at each login and after an
 * update. Pages need synchronous access, so `localStorage` stays the working copy. Each write also goes to a database,
 * from which the next launch restores what is missing.
 */
import { parseJson } from '#course/base/json.ts';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withRestored } from '#course/progress/import.ts';
import type { Database, Items } from './database.ts';
import { keysOf, type ListableStorage } from './learner-storage.ts';

const TIME_LIMIT_MS = 5000;
const DOCUMENT_LIST = /" quorate\.presenter\.(decks|exercises|assignments)$/;

/**
 * Combines an entry with its copy. The entry is newer, but may have been started from scratch: by an earlier package,
 * or while the database did not answer.
 */
function combine(key: string, text: string, copy: string): string {
  if (text === copy) return text;
  if (DOCUMENT_LIST.test(key))
    return JSON.stringify([...new Set([copy, text].flatMap((list) => parseJson(list) ?? []))]);
  if (!key.includes('" quorate.record ')) return text;
  const [current, copied] = [parseProgress(text), parseProgress(copy)];
  if (current.kind === 'found' && copied.kind === 'found')
    return formatProgress(withRestored(current.record, copied.record));
  // A later version's record is never overwritten, and neither is a readable one by a damaged one.
  return current.kind !== 'newer' && (copied.kind === 'newer' || copied.kind === 'found') ? copy : text;
}

export class DurableStorage implements ListableStorage {
  /** Resolves when the entries are restored, or when the database has failed or taken too long. */
  readonly ready: Promise<void>;
  /** Whether the database has refused its last request or left it unanswered. */
  isFailing = false;
  /** Called when a request to the database ends or takes too long. */
  onChange?: () => void;
  readonly #local: ListableStorage;
  readonly #database: Database;
  readonly #prefix: string;
  /** All entries, for when another tab clears `localStorage`. */
  readonly #items = new Map<string, string | null>();
  /** The entries that the database has not confirmed. */
  readonly #pending = new Map<string, string | null>();
  /** Nothing is written before the database has been read, so that an empty start cannot replace the copy. */
  #isRestored = false;

  /** `prefix` starts each of the learner's keys. */
  constructor(local: ListableStorage, database: Database, prefix: string) {
    this.#local = local;
    this.#database = database;
    this.#prefix = prefix;
    for (const key of keysOf(local, prefix)) this.#items.set(prefix + key, local.getItem(prefix + key));
    this.ready = this.#watch(database.read().then((copies) => this.#restore(copies)));
  }

  get isCopied(): boolean {
    return this.#isRestored && this.#pending.size === 0;
  }

  get length(): number {
    return this.#local.length;
  }

  key(index: number): string | null {
    return this.#local.key(index);
  }

  getItem(key: string): string | null {
    return this.#local.getItem(key) ?? this.#items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    this.#local.setItem(key, value);
    this.#copy(key, value);
  }

  removeItem(key: string): void {
    this.#local.removeItem(key);
    this.#copy(key, null);
  }

  /** Follows a change that another tab has made to `localStorage`. A null key means that it was cleared. */
  onStorageEvent({ key, newValue }: Pick<StorageEvent, 'key' | 'newValue'>): void {
    if (key === null) for (const known of this.#items.keys()) this.#putBack(known, this.getItem(known));
    else if (key.startsWith(this.#prefix)) {
      this.#items.set(key, this.#local.getItem(key) ?? newValue);
      // The other tab copies its own write, which an older one from here must not replace.
      this.#pending.delete(key);
    }
  }

  #restore(copies: Items): void {
    for (const key of new Set([...copies.keys(), ...this.#items.keys()])) {
      const copy = copies.get(key) ?? null;
      const text = this.#items.has(key) ? this.getItem(key) : copy;
      const value = text === null || copy === null ? text : combine(key, text, copy);
      this.#putBack(key, value);
      if (value !== copy) this.#pending.set(key, value);
    }
    this.#isRestored = true;
    this.#flush();
  }

  #putBack(key: string, value: string | null): void {
    this.#items.set(key, value);
    if (value === null || value === this.#local.getItem(key)) return;
    try {
      this.#local.setItem(key, value);
    } catch {
      // Storage is full. Without an outdated entry there, the value is read from memory.
      this.#local.removeItem(key);
    }
  }

  #copy(key: string, value: string | null): void {
    this.#items.set(key, value);
    if (!this.#isRestored) return;
    this.#pending.set(key, value);
    this.#flush();
  }

  #flush(): void {
    const items = new Map(this.#pending);
    if (items.size === 0) return;
    const confirm = () => {
      for (const [key, value] of items) if (this.#pending.get(key) === value) this.#pending.delete(key);
    };
    void this.#watch(this.#database.write(items).then(confirm));
  }

  #watch(request: Promise<void>): Promise<void> {
    return new Promise((resolve) => {
      const end = (isFailing: boolean) => {
        clearTimeout(timer);
        this.isFailing = isFailing;
        this.onChange?.();
        resolve();
      };
      const timer = setTimeout(end, TIME_LIMIT_MS, true);
      request.then(
        () => end(false),
        () => end(true),
      );
    });
  }
}
