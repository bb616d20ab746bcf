/** What lies in data sets and how they are set, as far as labs ask for it. */
import type { ShellWorld } from '../../../shell/types.ts';
import { byteLength } from '../../../simulator/os/files/content.ts';
import { countLines } from '../../../simulator/os/files/content-text.ts';
import { propertyValue, sizeProperty } from '../../../simulator/zfs/dataset/effective.ts';
import { namesOfErrors } from '../../../simulator/zfs/error-log.ts';
import { poolByName, poolNameOf } from '../../../simulator/zfs/pool-state.ts';
import { datasetSpace } from '../../../simulator/zfs/space/dataset-space.ts';

type World = Readonly<ShellWorld>;

function contentOf(world: World, host: string, dataset: string, path: string): string {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset]?.head.objects[path]?.content ?? '';
}

/** Length of a file in a data set, in bytes; 0 when it is not there. */
export function fileSize(world: World, host: string, dataset: string, path: string): number {
  return byteLength(contentOf(world, host, dataset, path));
}

/** Lines of a file in a data set; 0 when it is not there. */
export function lineCount(world: World, host: string, dataset: string, path: string): number {
  return countLines(contentOf(world, host, dataset, path));
}

/** Paths that `zpool status -v` names as lost, in whole or in part. */
export function damagedNames(world: World, host: string, name: string): readonly string[] {
  const pool = poolByName(world, host, name);
  return pool ? namesOfErrors(pool).map(({ path }) => path) : [];
}

/** Does every write to this data set wait until it is safe? */
export function isSynchronous(world: World, host: string, dataset: string): boolean {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] !== undefined && propertyValue(pool, dataset, 'sync') === 'always';
}

/** What a data set takes, as USED shows it; 0 when it is not there. */
export function usedBytes(world: World, host: string, dataset: string): number {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] ? datasetSpace(pool, dataset).used : 0;
}

/** As `compressratio` has it; 1 when nothing is compressed, or nothing is there. */
export function compressRatio(world: World, host: string, dataset: string): number {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] ? datasetSpace(pool, dataset).compressRatio : 1;
}

/** Can this data set always have so many bytes, however much another one of its pool writes? */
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
