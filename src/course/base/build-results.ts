/**
 * Lets the site's build take slow results from a second process, which computes them while the first one bundles.
 * Anywhere else there is no store, and the caller computes each result itself.
 */

/** Holds copies of plain data for the duration of one build. */
export interface ResultStore {
  read(key: string): { readonly value: unknown } | undefined;
  write(key: string, value: unknown): void;
}

/** A name, followed by everything that the result depends on apart from the project's files. */
type Key = readonly [name: string, ...inputs: unknown[]];

/** The store is global, because a build loads this module once for its configuration and once for the pages. */
const STORE: unique symbol = Symbol.for('quorate.build-results');
const globals: typeof globalThis & { [STORE]?: ResultStore } = globalThis;

export function setResultStore(store: ResultStore | undefined): void {
  globals[STORE] = store;
}

export function readResult<T>(key: Key): { readonly value: T } | undefined {
  return globals[STORE]?.read(JSON.stringify(key)) as { readonly value: T } | undefined;
}

/** Stores the value, which must be plain data, and returns it. */
export function writeResult<T>(key: Key, value: T): T {
  globals[STORE]?.write(JSON.stringify(key), value);
  return value;
}

export function buildResult<T>(key: Key, compute: () => T): T {
  const stored = readResult<T>(key);
  return stored ? stored.value : writeResult(key, compute());
}

export async function asyncBuildResult<T>(key: Key, compute: () => Promise<T>): Promise<T> {
  const stored = readResult<T>(key);
  return stored ? stored.value : writeResult(key, await compute());
}
