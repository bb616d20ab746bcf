/** Shifts all timestamps in a World by a fixed offset. */

/** Matches the names of fields that hold a timestamp in virtual milliseconds. */
const INSTANT = /(?:^at|At|[sS]ince)Ms$/;

/** Caches the result per field name: a few names recur on very many objects. */
const isInstantCache = new Map<string, boolean>();

function isInstant(name: string): boolean {
  if (!name.endsWith('Ms')) return false;
  const before = isInstantCache.get(name);
  if (before !== undefined) return before;
  const found = INSTANT.test(name);
  isInstantCache.set(name, found);
  return found;
}

/**
 * Adds `ms` to every timestamp in `part`, recursively and in place. Durations (other names ending in `Ms`) are
 * unchanged. An object that is referenced several times is shifted once.
 */
export function shiftInstants(part: object, ms: number, seen = new Set<object>()): void {
  if (seen.has(part)) return;
  seen.add(part);
  for (const key of Object.keys(part)) {
    const value: unknown = Reflect.get(part, key);
    if (typeof value === 'number' && isInstant(key)) Object.assign(part, { [key]: value + ms });
    else if (typeof value === 'object' && value !== null) shiftInstants(value, ms, seen);
  }
}
