/**
 * The store for the saved progress, and the only code that writes it. It re-reads storage before each write, so that
 * changes from several tabs are merged.
 */
import { formatProgress, type ParsedProgress, parseProgress } from '#course/progress/format.ts';
import { migrate } from '#course/progress/migrate.ts';
import {
  clearProgress,
  EMPTY_PROGRESS,
  isAhead,
  mergeProgress,
  readEntry,
  type SavedProgress,
  sectionsWithNewWork,
  withEntry,
} from '#course/progress/saved-progress.ts';
import type { IdIn, Section, Values } from '#course/progress/sections.ts';
import { requestPersistence } from '../browser/persist.ts';
import { StoredDocument } from '../browser/stored-document.ts';
import { localBackend, type ProgressBackend } from './backend.ts';

/**
 * A problem with the stored record. `unsaved`: storage is full or denied. `newer`: a later version wrote the record,
 * so it is not overwritten. In both cases changes last only as long as the page. `damaged`: unreadable entries were
 * dropped.
 */
export type ProgressProblem = 'unsaved' | 'newer' | 'damaged';

const RESULTS: readonly Section[] = ['lessons', 'labs', 'scores', 'cards', 'drills', 'exams', 'placement'];

/** Whether the record holds real progress, beyond visiting pages and trying widgets. */
function hasProgress({ sections }: SavedProgress): boolean {
  const idsIn = (section: Section) => Object.keys(sections[section] ?? {});
  return (
    RESULTS.some((section) => idsIn(section).length > 0) ||
    idsIn('runs').some((id) => !id.startsWith('page:'))
  );
}

type ProgressDocument = StoredDocument<ParsedProgress, ProgressBackend>;

export class ProgressStore {
  #createBackend: () => ProgressBackend;
  /** Undefined until the store is first used. */
  #document: ProgressDocument | undefined;
  #stop: (() => void) | undefined;
  #record = EMPTY_PROGRESS;
  /** The part of the record that has been saved to storage or exported to a file. */
  #saved = EMPTY_PROGRESS;
  #isDamaged = false;
  readonly #listeners = new Set<() => void>();

  constructor(createBackend: () => ProgressBackend) {
    this.#createBackend = createBackend;
  }

  get record(): SavedProgress {
    this.#open();
    return this.#record;
  }

  get problem(): ProgressProblem | undefined {
    const { isNewer, isRefused } = this.#open();
    if (isNewer) return 'newer';
    if (isRefused) return 'unsaved';
    return this.#isDamaged ? 'damaged' : undefined;
  }

  /** Whether closing the page would lose any of the learner's work. */
  get hasUnsavedWork(): boolean {
    return this.#document?.isWritable === false && sectionsWithNewWork(this.#record, this.#saved).length > 0;
  }

  /** Returns the record for export to a file, after which it no longer counts as unsaved work. */
  export(): SavedProgress {
    this.#saved = this.record;
    return this.#saved;
  }

  get<S extends Section>(section: S, id: string): Values[S] | undefined {
    return readEntry(this.record, section, id);
  }

  /**
   * Sets an entry, or removes it if `value` is undefined. Returns false if the change could not be saved and lasts
   * only as long as the page.
   */
  set<S extends Section, Value extends Values[S]>(
    section: S,
    id: IdIn<S>,
    value: Value | undefined,
  ): boolean {
    return this.update((record) => withEntry(record, section, id, value, Date.now()));
  }

  /**
   * Applies `change` to the latest record, including what other tabs have written, and saves the result. Returns
   * false if it could not be saved.
   */
  update(change: (record: SavedProgress) => SavedProgress): boolean {
    const stored = this.#open();
    const before = this.#record;
    const isStorageStale = this.#read(stored);
    const latest = this.#record;
    this.#record = change(latest);
    const mustSave = this.#record !== latest || isStorageStale || stored.isRefused;
    if (mustSave) this.#save(stored);
    if (this.#record !== latest && hasProgress(this.#record)) requestPersistence();
    if (mustSave || this.#record !== before) this.#notify();
    return stored.isWritable;
  }

  /** Deletes all learner data, even a record written by a newer version. */
  clear(): boolean {
    const stored = this.#open();
    this.#read(stored);
    stored.slot.clearOld?.();
    stored.isNewer = false;
    this.#isDamaged = false;
    return this.update((record) => clearProgress(record, Date.now()));
  }

  /** Calls back after each change, in this tab or another. Returns a function that stops it. */
  subscribe(listener: () => void): () => void {
    this.#open();
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Switches to another backend. Nothing is carried over. */
  setBackend(backend: ProgressBackend): void {
    this.#stop?.();
    this.#createBackend = () => backend;
    this.#document = undefined;
    this.#record = EMPTY_PROGRESS;
    this.#saved = EMPTY_PROGRESS;
    this.#isDamaged = false;
    this.#notify();
  }

  #open(): ProgressDocument {
    if (this.#document) return this.#document;
    const stored = new StoredDocument(this.#createBackend(), parseProgress);
    this.#document = stored;
    const isStorageStale = this.#read(stored);
    // The old keys stay, because an offline copy of the first release may still use them.
    const legacyData = migrate(stored.slot.loadReleased?.() ?? {});
    const isOldDamage = stored.text === null && legacyData.damagedEntries > 0;
    const hasMore = isAhead(legacyData.record, this.#record);
    this.#isDamaged ||= isOldDamage;
    if (hasMore) this.#record = mergeProgress(this.#record, legacyData.record);
    this.#saved = this.#record;
    if (isStorageStale || hasMore || isOldDamage) this.#save(stored);
    this.#stop = stored.slot.subscribe(() => {
      if (this.#read(stored)) this.#save(stored);
      this.#notify();
    });
    return stored;
  }

  /** Merges the stored record into the one in memory. Returns true if storage needs to be rewritten. */
  #read(stored: ProgressDocument): boolean {
    const wasWritable = stored.isWritable;
    const parsed = stored.readChange();
    if (parsed === undefined || stored.isNewer) return false;
    if (parsed === null) {
      const hasUnsavedWork = !wasWritable && sectionsWithNewWork(this.#record, this.#saved).length > 0;
      // The browser's data was deleted, perhaps to free space for the work on this page.
      this.#saved = EMPTY_PROGRESS;
      if (!hasUnsavedWork) this.#record = EMPTY_PROGRESS;
      return hasUnsavedWork;
    }
    const found = parsed.kind === 'found' ? parsed : { record: EMPTY_PROGRESS, damagedEntries: 1 };
    if (found.damagedEntries > 0) {
      this.#isDamaged = true;
      stored.slot.backUp?.(stored.text ?? '');
    }
    const isStorageStale = found.damagedEntries > 0 || isAhead(this.#record, found.record);
    this.#record = mergeProgress(this.#record, found.record);
    this.#saved = mergeProgress(this.#saved, found.record);
    return isStorageStale;
  }

  #save(stored: ProgressDocument): void {
    if (stored.save(formatProgress(this.#record))) this.#saved = this.#record;
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** The page's store. It reads storage on first use, so use it only in the browser. */
export const progressStore = new ProgressStore(localBackend);
