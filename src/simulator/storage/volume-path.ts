/** Derives a volume's path from its name, without checking that it exists. */
import { pluginOf } from './plugins.ts';
import type { Storage } from './types.ts';

/** The file or device of a volume; undefined if the name is invalid for this storage. */
export function volumePath(storage: Storage, name: string): string | undefined {
  return pluginOf(storage)?.path(storage, name);
}
