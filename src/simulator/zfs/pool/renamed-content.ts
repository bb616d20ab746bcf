/** Derives a pool's content after a rename or an export. */
import type { PoolContent } from '../types.ts';

/** Replaces the pool name in dataset names, clone origins and encryption roots. */
export function renamedContent({ datasets, tables }: PoolContent, from: string, to: string): PoolContent {
  if (from === to) return { datasets, tables };
  const moved = (name: string) => to + name.slice(from.length);
  const list = Object.entries(datasets).map(([name, dataset]) => {
    const { origin, encryption } = dataset;
    const changed = {
      ...dataset,
      ...(origin === undefined ? {} : { origin: moved(origin) }),
      ...(encryption === undefined ? {} : { encryption: { ...encryption, root: moved(encryption.root) } }),
    };
    return [moved(name), changed] as const;
  });
  return { datasets: Object.fromEntries(list), tables };
}

/** Returns the content with all datasets unmounted and their keys unloaded. */
export function unmountedContent({ datasets, tables }: PoolContent): PoolContent {
  const list = Object.entries(datasets).map(([name, dataset]) => {
    const { encryption } = dataset;
    const locked = encryption?.isLoaded ? { encryption: { ...encryption, isLoaded: false } } : {};
    const isInUse = dataset.isMounted || encryption?.isLoaded;
    return [name, isInUse ? { ...dataset, ...locked, isMounted: false } : dataset] as const;
  });
  return { datasets: Object.fromEntries(list), tables };
}
