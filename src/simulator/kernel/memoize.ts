/** Memoisation for pure functions. The caches are not part of any World. */

/** A memoised function. Its results are shared, so do not modify them. */
export interface Memoized<Q, T> {
  (key: Q): T;
  /** Adds a known result to the cache. */
  prime(key: Q, value: T): void;
}

/**
 * Memoises a function of a string or an immutable object. Keeps the results for at least the last `size` distinct
 * arguments.
 */
export function memoize<T extends object, Q = string>(compute: (key: Q) => T, size = 128): Memoized<Q, T> {
  let latest = new Map<Q, T>();
  let older = latest;
  const prime = (key: Q, value: T) => {
    if (latest.size >= size) {
      older = latest;
      latest = new Map();
    }
    latest.set(key, value);
  };
  const lookup = (key: Q) => {
    const cached = latest.get(key) ?? older.get(key);
    if (cached !== undefined) return cached;
    const value = compute(key);
    prime(key, value);
    return value;
  };
  return Object.assign(lookup, { prime });
}

/** Memoises a function of an immutable object. A result is kept for as long as its object. */
export function memoizeWeakly<Q extends object, T>(compute: (key: Q) => T): (key: Q) => T {
  const results = new WeakMap<Q, T>();
  return (key) => {
    const cached = results.get(key);
    if (cached !== undefined) return cached;
    const value = compute(key);
    results.set(key, value);
    return value;
  };
}

/**
 * Memoises a function that builds a string, so that it returns the same instance each time. That speeds up repeated
 * lookups by the string.
 */
export function intern(make: (text: string) => string): (text: string) => string {
  const made = memoize((text) => ({ made: make(text) }));
  return (text) => made(text).made;
}
