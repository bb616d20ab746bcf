/** Per-learner storage for shared browsers. In an LMS, it replaces the pages' `localStorage` and `sessionStorage`. */
import { PROBE_KEY } from '#widgets/ui/progress/storage-space.ts';

export type SimpleStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;
export type ListableStorage = SimpleStorage & Pick<Storage, 'length' | 'key'>;

export interface LearnerStorage {
  readonly localStorage: SimpleStorage;
  readonly sessionStorage: SimpleStorage;
}

declare global {
  interface Window {
    /** The learner's storage, which the launch page provides to the course pages in its frame. */
    quorateLearnerStorage?: LearnerStorage;
    /** The key prefix of the learner that the page belongs to, if it is known. */
    quorateKeyPrefix?: string | undefined;
    /** Path of the package on the LMS, without the last slash. */
    quorateRoot?: string;
    /** Whether the SCORM package covers one module rather than the whole course. */
    quorateIsModulePackage?: boolean;
    /** When the learner started afresh in an LMS. Earlier work must not be imported, because it would count again. */
    quorateRestartedAt?: number;
    /** Replaces `location.assign` in a SCORM package. */
    quorateOpen?: (address: string) => void;
  }
}

export interface KeyScope {
  /** The learner-specific prefix of every storage key. */
  readonly prefix: string;
  /**
   * The package's path, with leading and trailing slash. It changes with each upload, so keys contain `packageId`
   * instead.
   */
  readonly root: string;
  readonly packageId: string;
  /** Ends the keys of the learner's work, unless it is 0. See `Attempt`. */
  start?: number;
}

export function learnerScope(learner: string, packageId: string, root: string): KeyScope {
  return { prefix: `quorate.lms ${JSON.stringify(learner)} `, root, packageId };
}

export function scopedKey({ prefix, root, packageId, start }: KeyScope, key: string): string {
  const suffix = start && /^quorate(\.record|-kept) /.test(key) ? ` ${start}` : '';
  return prefix + key.replace(` ${root}`, () => ` ${packageId}/`) + suffix;
}

/** The keys that start with a prefix, without it. */
export const keysOf = (storage: ListableStorage, prefix: string) =>
  Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '')
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length));

export const PRESENTER_KEYS = 'quorate.presenter.';

interface ScopedStorage extends SimpleStorage {
  /** Whether any key with this prefix is held only in memory. */
  hasUnsaved(start: string): boolean;
  onWrite?: () => void;
}

/**
 * Wraps a storage with scoped keys. Values that the browser refuses to store stay in memory until the launch page
 * closes, and still reach the LMS.
 */
export function scopedStorage(storage: SimpleStorage | undefined, scope: KeyScope): ScopedStorage {
  const unsaved = new Map<string, string | null>();
  const read = (key: string) => {
    try {
      return storage?.getItem(scopedKey(scope, key));
    } catch {
      return null;
    }
  };
  const store = (key: string, value: string | null) => {
    if (!storage) throw new Error('Browser storage is not available.');
    if (value === null) storage.removeItem(scopedKey(scope, key));
    else storage.setItem(scopedKey(scope, key), value);
  };
  const write = (key: string, value: string | null) => {
    // These keys skip the memory fallback: the probe tests the browser's storage, and presenter keys are read in
    // another tab.
    if (key === PROBE_KEY || key.startsWith(PRESENTER_KEYS)) return store(key, value);
    unsaved.set(key, value);
    for (const entry of unsaved) {
      try {
        store(...entry);
        unsaved.delete(entry[0]);
      } catch {
        // The next write tries again.
      }
    }
    scoped.onWrite?.();
  };
  const scoped: ScopedStorage = {
    getItem: (key) => (unsaved.has(key) ? unsaved.get(key) : read(key)) ?? null,
    setItem: write,
    removeItem: (key) => write(key, null),
    hasUnsaved: (start) => [...unsaved.keys()].some((key) => key.startsWith(start)),
  };
  return scoped;
}

/** One of the browser's storages; undefined when it is denied. */
export function browserStorage(name: keyof LearnerStorage): Storage | undefined {
  try {
    return window[name];
  } catch {
    return undefined;
  }
}

export function installStorage(storage: LearnerStorage): void {
  for (const [name, value] of Object.entries(storage))
    Object.defineProperty(window, name, { value, configurable: true });
}
