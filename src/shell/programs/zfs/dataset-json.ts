/** Datasets in the JSON output of `zfs list` and `zfs get`. */
import { type DatasetHandle, datasetNameOf } from '#simulator/zfs/views/dataset-handle.ts';
import type { Json } from '../openzfs/json.ts';
import { jsonNumber } from '../openzfs/property-json.ts';

function createTxg(named: DatasetHandle): number {
  if (named.type === 'snapshot') return named.snapshot.createTxg;
  return named.type === 'bookmark' ? named.bookmark.createTxg : named.dataset.createTxg;
}

/** The JSON object for a dataset, snapshot or bookmark with the given properties. */
export function jsonDataset(
  named: DatasetHandle,
  properties: readonly (readonly [string, Json])[],
  asNumber: boolean,
): Json {
  const { name, type, pool } = named;
  const ofSnapshot: Readonly<Record<string, Json>> =
    type === 'snapshot' ? { dataset: datasetNameOf(named), snapshot_name: named.snapshot.name } : {};
  return {
    name,
    type: type.toUpperCase(),
    pool: pool.name,
    createtxg: jsonNumber(String(createTxg(named)), asNumber),
    ...ofSnapshot,
    properties: Object.fromEntries(properties),
  };
}
