/** Queries on the contents and properties of ZFS datasets, for use in labs. */
import type { ShellWorld } from '#shell/types.ts';
import { countLines } from '#simulator/os/files/content-text.ts';
import { sizeProperty } from '#simulator/zfs/dataset/effective.ts';
import { namesOfErrors } from '#simulator/zfs/error-log.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import { datasetSpace } from '#simulator/zfs/space/dataset-space.ts';

type World = Readonly<ShellWorld>;

function contentOf(world: World, host: string, dataset: string, path: string): string {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset]?.head.objects[path]?.content ?? '';
}

/** The number of lines of a file in a dataset; 0 if it does not exist. */
export function lineCount(world: World, host: string, dataset: string, path: string): number {
  return countLines(contentOf(world, host, dataset, path));
}

/** The paths that `zpool status -v` lists as having permanent errors. */
export function damagedNames(world: World, host: string, name: string): readonly string[] {
  const pool = poolByName(world, host, name);
  return pool ? namesOfErrors(pool).map(({ path }) => path) : [];
}

/** The dataset's USED value; 0 if it does not exist. */
export function usedBytes(world: World, host: string, dataset: string): number {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] ? datasetSpace(pool, dataset).used : 0;
}

/** The dataset's `compressratio`; 1 if nothing is compressed or it does not exist. */
export function compressRatio(world: World, host: string, dataset: string): number {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] ? datasetSpace(pool, dataset).compressRatio : 1;
}

/**
 * Whether `bytes` of space are guaranteed to `dataset` however much `other` writes, by a reservation on `dataset` or
 * a quota on `other`.
 */
export function hasRoomKept(
  world: World,
  host: string,
  dataset: string,
  other: string,
  bytes: number,
): boolean {
  const name = poolNameOf(dataset);
  const pool = poolByName(world, host, name);
  if (!pool?.content.datasets[dataset] || !pool.content.datasets[other]) return false;
  const kept = ['reservation', 'refreservation'].map((property) => sizeProperty(pool, dataset, property));
  const limits = ['quota', 'refquota'].map((property) => sizeProperty(pool, other, property));
  const { used, available } = datasetSpace(pool, name);
  return Math.max(...kept) >= bytes || limits.some((limit) => limit > 0 && limit + bytes <= used + available);
}
