/** Reads `--targetstorage`: `1`, or a list of `SOURCE:TARGET` pairs with at most one storage for all other disks. */
import type { StorageMap } from '#simulator/migration/types.ts';
import { failParameter } from '../../pve-cli/errors.ts';

const refuse = (reason: string): never =>
  failParameter('targetstorage', `failed to parse storage map: ${reason}`);

/**
 * Returns undefined if every disk keeps the name of its storage.
 * @throws PveError if the list gives a disk two targets
 */
export function readStorageMap(text = '1'): StorageMap | undefined {
  const entries = text.split(/[\s,;]+/).filter(Boolean);
  if (text === '1' || text === '0' || entries.length === 0) return undefined;
  const pairs = new Map<string, string>();
  let fallback: string | undefined;
  for (const entry of entries) {
    const [, source, target] = /^([^:]+):([^:]+)$/.exec(entry) ?? [];
    if (source === undefined || target === undefined) {
      if (fallback !== undefined) refuse('default target ID can only be provided once');
      fallback = entry;
    } else if (pairs.has(source)) refuse(`duplicate mapping for source '${source}'`);
    else pairs.set(source, target);
  }
  return { pairs: [...pairs], ...(fallback === undefined ? {} : { fallback }) };
}
