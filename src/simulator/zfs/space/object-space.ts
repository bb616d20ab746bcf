import type { StoredObject } from '../blocks/types.ts';

/** Bytes charged to a dataset for an object's data and indirect blocks (`DN_USED_BYTES()`). */
export function objectBytes({ runs, metadata }: Pick<StoredObject, 'runs' | 'metadata'>): number {
  return [...runs, ...metadata].reduce((sum, { count, chargedBytes }) => sum + count * chargedBytes, 0);
}
