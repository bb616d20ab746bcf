/** Looks up the datasets, snapshots and bookmarks that a command names. */
import { datasetNameProblem, type NamedType } from '#simulator/zfs/names.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import { refusalText } from '#simulator/zfs/texts/dataset-refusal.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { nameProblemText } from '../openzfs/name-text.ts';

export const FILESYSTEM_OR_VOLUME: readonly NamedType[] = ['filesystem', 'volume'];
export const DATASETS: readonly NamedType[] = ['filesystem', 'volume', 'snapshot'];

/** Looks up a dataset, snapshot or bookmark. Returns undefined, without printing an error, if it does not exist. */
export function lookUpDataset(
  { ctx, host }: Pick<Invocation, 'ctx' | 'host'>,
  name: string,
): DatasetHandle | undefined {
  const pool = poolByName(ctx.world, host, poolNameOf(name));
  const [datasetName = '', part = ''] = name.split(/[@#]/, 2);
  const dataset = pool?.content.datasets[datasetName];
  if (pool === undefined || dataset === undefined) return undefined;
  if (name.includes('@')) {
    const snapshot = dataset.snapshots.find((candidate) => candidate.name === part);
    return snapshot && { name, pool, dataset, type: 'snapshot', snapshot };
  }
  if (name.includes('#')) {
    const bookmark = dataset.bookmarks.find((candidate) => candidate.name === part);
    return bookmark && { name, pool, dataset, type: 'bookmark', bookmark };
  }
  return { name, pool, dataset, type: dataset.type };
}

function notFoundText(call: Invocation, name: string): string {
  const [datasetName = ''] = name.split('#', 1);
  const isBookmark = name.includes('#') && lookUpDataset(call, datasetName) !== undefined;
  return isBookmark ? 'no such pool or dataset' : 'dataset does not exist';
}

/** Looks up an object of one of the given types. Prints an error and returns undefined if there is none. */
export function findDatasetOrReport(
  call: Invocation,
  name: string,
  types: readonly NamedType[],
): DatasetHandle | undefined {
  const refuse = (reason: string) => {
    call.err(`cannot open '${name}': ${reason}`);
    return undefined;
  };
  const problem = datasetNameProblem(name, types);
  if (problem) return refuse(nameProblemText(problem, 'dataset'));
  if (poolByName(call.ctx.world, call.host, poolNameOf(name))?.isSuspended)
    return refuse(refusalText({ rule: 'pool.suspended' }));
  const found = lookUpDataset(call, name);
  if (found === undefined) return refuse(notFoundText(call, name));
  if (!types.includes(found.type)) return refuse('operation not applicable to datasets of this type');
  return found;
}

/** Like `findDatasetOrReport`, but ends the command if the object is not found. */
export function openDatasetOrExit(
  call: Invocation,
  name: string,
  types: readonly NamedType[],
): DatasetHandle {
  return findDatasetOrReport(call, name, types) ?? call.end(1);
}
