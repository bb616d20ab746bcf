import type { StoredObject } from '../blocks/types.ts';

type Times = Pick<StoredObject, 'modifiedAtMs' | 'changedAtMs' | 'accessedAtMs'>;

/** Extracts the timestamps that a send stream carries for an object. */
export function timesOf({ modifiedAtMs, changedAtMs, accessedAtMs }: Times): Times {
  return {
    modifiedAtMs,
    ...(changedAtMs === undefined ? {} : { changedAtMs }),
    ...(accessedAtMs === undefined ? {} : { accessedAtMs }),
  };
}
