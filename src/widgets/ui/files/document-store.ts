/**
 * Stores a trainer's documents of one kind in this browser. Each has its own key, so that a corrupt one does not
 * affect the others.
 */
import { parseJson } from '../../../course/base/json.ts';
import { readStored, removeStored, storeOrReport } from '../frame/unsaved.ts';

export class DocumentStore {
  readonly #key: string;

  /** `key` holds the list of ids, and `key ID` the text of each document. */
  constructor(key: string) {
    this.#key = key;
  }

  /** Oldest first. */
  ids(): readonly string[] {
    const listed = parseJson(readStored(this.#key) ?? '');
    return Array.isArray(listed) ? listed.filter((id) => typeof id === 'string') : [];
  }

  read(id: string): string | undefined {
    return readStored(this.keyOf(id));
  }

  /** False if the browser refuses. The page's storage notice then offers the text as `fileName`. */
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

/** Exercise files in YAML, by the exercise's id. */
export const ownExercises = new DocumentStore('quorate.presenter.exercises');

/** Assignment files that the trainer has shared, by `assignmentId`. */
export const ownAssignments = new DocumentStore('quorate.presenter.assignments');
