/** Memoisation for pure functions. The caches are not part of any World. */

/** A memoised function. Its results are shared, so do not modify them. */
export interface Remembering<Q, T> {
  (question: Q): T;
  /** Adds a known result to the cache. */
  know(question: Q, answer: T): void;
}

/**
 * Memoises a function of a string or an immutable object. Keeps the results for at least the last `size` distinct
 * arguments.
 */
export function remembering<T extends object, Q = string>(
  answerTo: (question: Q) => T,
  size = 128,
): Remembering<Q, T> {
  let latest = new Map<Q, T>();
  let older = latest;
  const know = (question: Q, answer: T) => {
    if (latest.size >= size) {
      older = latest;
      latest = new Map();
    }
    latest.set(question, answer);
  };
  const ask = (question: Q) => {
    const before = latest.get(question) ?? older.get(question);
    if (before !== undefined) return before;
    const answer = answerTo(question);
    know(question, answer);
    return answer;
  };
  return Object.assign(ask, { know });
}

/**
 * Memoises a function that builds a string, so that it returns the same instance each time. That speeds up repeated
 * lookups by the string.
 */
export function sameText(make: (text: string) => string): (text: string) => string {
  const made = remembering((text) => ({ made: make(text) }));
  return (text) => made(text).made;
}
