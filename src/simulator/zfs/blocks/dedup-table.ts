/** Finding blocks of the dedup table by their content (`ddt_lookup()`). */

import { memoizeWeakly } from '../../kernel/memoize.ts';
import { sliceContent } from '../../os/files/content.ts';
import type { Pool } from '../types.ts';
import type { BlockRun, StoredObject } from './types.ts';

/** Context for writing to a dataset with `dedup` enabled. */
export interface Deduplication {
  readonly table: DedupTable;
  /** The scope of sharing: empty for all unencrypted datasets, otherwise the encrypted dataset's GUID. */
  readonly family: string;
}

/** Extracts one block from a run. */
function blockOf(run: BlockRun, id: number): BlockRun {
  const skipped = id - run.first;
  const dvas = run.dvas.map((dva) => ({ ...dva, offset: dva.offset + skipped * dva.allocatedBytes }));
  return { ...run, first: id, count: 1, dvas };
}

/** The lookup key, in place of the real checksum and sizes: equal content gives equal keys. */
export function blockKey(
  { content, blockBytes }: Pick<StoredObject, 'content' | 'blockBytes'>,
  id: number,
  { physicalBytes }: Pick<BlockRun, 'physicalBytes'>,
): string {
  return `${blockBytes} ${physicalBytes} ${sliceContent(content, id * blockBytes, (id + 1) * blockBytes)}`;
}

type Keys = ReadonlyMap<string, BlockRun>;

/** An object's deduplicated blocks by key. Empty for a dirty object, whose content no longer matches its blocks. */
const keysOf = memoizeWeakly((object: StoredObject): Keys => {
  const keys = new Map<string, BlockRun>();
  const runs = object.dirty.length > 0 ? [] : object.runs.filter(({ shared }) => shared === 'dedup');
  for (const run of runs) {
    for (let id = run.first; id < run.first + run.count; id++) {
      keys.set(blockKey(object, id, run), blockOf(run, id));
    }
  }
  return keys;
});

/** The table while a transaction group is written: what is on disk, and what has been written since. */
export class DedupTable {
  readonly #pool: Pool;
  #families: Map<string, Map<string, BlockRun>> | undefined;

  constructor(pool: Pool) {
    this.#pool = pool;
  }

  /** Whether the table has been accessed, which means that deduplicated data was written. */
  get isUsed(): boolean {
    return this.#families !== undefined;
  }

  /** Finds a block with this key and at least `copies` copies. */
  find(family: string, key: string, copies: number): BlockRun | undefined {
    const block = this.#family(family).get(key);
    return block && block.dvas.length >= copies ? block : undefined;
  }

  /** Registers block `id` of the run under `key`. */
  add(family: string, key: string, run: BlockRun, id: number): void {
    this.#family(family).set(key, blockOf(run, id));
  }

  #family(name: string): Map<string, BlockRun> {
    this.#families ??= this.#onDisk();
    const found = this.#families.get(name) ?? new Map<string, BlockRun>();
    this.#families.set(name, found);
    return found;
  }

  #onDisk(): Map<string, Map<string, BlockRun>> {
    const families = new Map<string, Map<string, BlockRun>>();
    const { datasets } = this.#pool.onDisk ?? this.#pool.content;
    const seen = new Set<StoredObject>();
    for (const { guid, encryption, head, snapshots } of Object.values(datasets)) {
      const name = encryption ? guid : '';
      const family = families.get(name) ?? new Map<string, BlockRun>();
      families.set(name, family);
      for (const { objects } of [head, ...snapshots.map(({ tree }) => tree)]) {
        for (const object of Object.values(objects)) {
          if (seen.has(object)) continue;
          seen.add(object);
          for (const [key, block] of keysOf(object)) family.set(key, block);
        }
      }
    }
    return families;
  }
}
