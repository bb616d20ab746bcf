import { memoize } from '../simulator/kernel/memoize.ts';

export interface Remembering<Q, T> {
  (key: Q): T;
  know(key: Q, value: T): void;
}

/** `memoize` as it was released, with `prime` under the name `know`. */
export function remembering<T extends object, Q = string>(
  compute: (key: Q) => T,
  size?: number,
): Remembering<Q, T> {
  const memoized = memoize(compute, size);
  return Object.assign(memoized, { know: memoized.prime });
}
