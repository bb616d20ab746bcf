/**
 * Stores a trainer's documents of one kind in this browser. Each has its own key, so that a corrupt one does not
 * affect the others.
 */
import { parseJson } from '#course/base/json.ts';
import { readStored, removeStored, storeOrReport } from '../frame/unsaved.ts';

export class DocumentStore {
  readonly #key: string;

  /** `key` is the storage key of the list of ids. Each document is stored under that key, a space and its id. */
  constructor(key: string) {
    this.#key = key;
  }

  /** Returns the ids of the stored documents, oldest first. */
  ids(): readonly string[] {
    const listed = parseJson(readStored(this.#key) ?? '');
    return Array.isArray(listed) ? listed.filter((id) => typeof id === 'string') : [];
  }

  read(id: string): string | undefined {
    return readStored(this.keyOf(id));
  }

  /**
   * Saves a document. Returns false if the browser refuses; the page's storage notice then offers it for download as
   * `fileName`.
   */
  write(id: string, text: string, fileName: string): boolean {
    const isStored = storeOrReport(this.keyOf(id), text, fileName);
    const ids = this.ids();
    return (ids.includes(id) || storeOrReport(this.#key, JSON.stringify([...ids, id]))) && isStored;
  }

  remove(id: string): void {
    removeStored(this.keyOf(id));
    storeOrReport(this.#key, JSON.stringify(this.ids().filter((other) => other !== id)));
  }

  keyOf(id: string): string {
    return `${this.#key} ${id}`;
  }
}

/** The trainer's custom exercise files in YAML, by exercise id. */
export const ownExercises = new DocumentStore('quorate.presenter.exercises');

/** Assignment files that the trainer has shared, by `assignmentId`. */
export const ownAssignments = new DocumentStore('quorate.presenter.assignments');
