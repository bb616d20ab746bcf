/** Iterates over the datasets that a command names and their descendants (zfs_for_each()). */
import type { NamedType } from '#simulator/zfs/names.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { findDatasetOrReport } from './open-dataset.ts';

/** Options that select which objects `walkDatasets` visits. */
export interface Walk {
  readonly types: readonly NamedType[];
  readonly isRecursive: boolean;
  /** Maximum depth below the named datasets. Unlimited if absent. */
  readonly depth?: number;
  /** Includes descendant snapshots only for pools with `listsnapshots=on`. */
  readonly asksPoolForSnapshots?: boolean;
}

/** Sorts names like strcmp(), with each dataset before its snapshots and snapshots by creation order. */
export function compareDatasetNames(a: DatasetHandle, b: DatasetHandle): number {
  const [left = '', right = ''] = [a.name.split('@', 1)[0], b.name.split('@', 1)[0]];
  if (left !== right) return left < right ? -1 : 1;
  if (a.type !== 'snapshot') return b.type === 'snapshot' ? -1 : 0;
  return b.type === 'snapshot' ? a.snapshot.createTxg - b.snapshot.createTxg : 1;
}

function childrenOf(pool: Pool, name: string): readonly string[] {
  return Object.keys(pool.content.datasets).filter(
    (other) => other.startsWith(`${name}/`) && !other.slice(name.length + 1).includes('/'),
  );
}

function showsSnapshots(walk: Walk, pool: Pool): boolean {
  if (!walk.types.includes('snapshot')) return false;
  return walk.asksPoolForSnapshots !== true || pool.properties.listsnapshots === 'on';
}

function snapshotsOf({ pool, name, dataset }: DatasetHandle): readonly DatasetHandle[] {
  return dataset.snapshots.map((snapshot) => ({
    name: `${name}@${snapshot.name}`,
    pool,
    dataset,
    type: 'snapshot',
    snapshot,
  }));
}

function bookmarksOf({ pool, name, dataset }: DatasetHandle): readonly DatasetHandle[] {
  return dataset.bookmarks.map((bookmark) => ({
    name: `${name}#${bookmark.name}`,
    pool,
    dataset,
    type: 'bookmark',
    bookmark,
  }));
}

function* visit(walk: Walk, named: DatasetHandle, depth: number): Generator<DatasetHandle> {
  if (walk.types.includes(named.type)) yield named;
  const goesOn = walk.isRecursive && (walk.depth === undefined || depth < walk.depth);
  if (!goesOn || named.type === 'snapshot' || named.type === 'bookmark') return;
  for (const child of childrenOf(named.pool, named.name)) {
    const dataset = named.pool.content.datasets[child];
    if (dataset)
      yield* visit(walk, { name: child, pool: named.pool, dataset, type: dataset.type }, depth + 1);
  }
  if (showsSnapshots(walk, named.pool)) yield* snapshotsOf(named);
  if (walk.types.includes('bookmark')) yield* bookmarksOf(named);
}

/** The root datasets. Like libzfs, skips without a message a pool that it cannot open. */
function roots({ ctx, host }: Invocation): readonly DatasetHandle[] {
  return importedPools(ctx.world, host).flatMap((pool) => {
    const dataset = pool.content.datasets[pool.name];
    return dataset && !pool.isSuspended ? [{ name: pool.name, pool, dataset, type: dataset.type }] : [];
  });
}

/**
 * The types accepted as operands. A recursive walk may start at a file system even if only its snapshots are wanted.
 */
function namedTypes({ types, isRecursive }: Walk): readonly NamedType[] {
  if (!isRecursive) return types;
  const wantsDependents = types.includes('snapshot') || types.includes('bookmark');
  return [...types, 'filesystem', ...(wantsDependents ? (['volume'] as const) : [])];
}

/** Returns all matching objects, sorted and without duplicates. Prints an error for each name that is not found. */
export function walkDatasets(
  call: Invocation,
  names: readonly string[],
  walk: Walk,
): { readonly found: readonly DatasetHandle[]; readonly areAllThere: boolean } {
  const isAll = names.length === 0;
  const starts = isAll ? roots(call) : names.map((name) => findDatasetOrReport(call, name, namedTypes(walk)));
  const known = starts.filter((start) => start !== undefined);
  const whole = isAll ? { ...walk, isRecursive: true } : walk;
  const byName = new Map(
    known.flatMap((start) => [...visit(whole, start, 0)]).map((named) => [named.name, named]),
  );
  return {
    found: [...byName.values()].toSorted(compareDatasetNames),
    areAllThere: known.length === starts.length,
  };
}
