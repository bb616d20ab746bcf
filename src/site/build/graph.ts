/** Helpers for the build's walks over modules, scripts and style sheets. */
import { resolve } from 'node:path';

/** The roots, and everything that `next` leads to from them. */
export function reachable<Item>(
  roots: Iterable<Item>,
  next: (item: Item) => Iterable<Item> | undefined,
): Set<Item> {
  const found = new Set(roots);
  for (const item of found) for (const other of next(item) ?? []) found.add(other);
  return found;
}

export function cached<Value>(compute: (id: string) => Value): (id: string) => Value {
  const values = new Map<string, Value>();
  return (id) => values.getOrInsertComputed(id, compute);
}

/** The bundler's id of a file: its absolute path, with forward slashes on every platform. */
export const moduleId = (path: string): string => resolve(path).replaceAll('\\', '/');
