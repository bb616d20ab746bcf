/** `zfs promote`. */
import type { Dataset } from '../dataset-types.ts';
import type { ZfsContext } from '../pool-state.ts';
import { changeContentNow } from '../txg.ts';
import type { Pool } from '../types.ts';
import { datasetNamed, poolRefusal } from './lookup.ts';
import { type DatasetResult, DONE, refuse } from './refusal.ts';

/**
 * Swaps a clone with its origin dataset: the clone takes over the snapshots up to its origin, and the former owner
 * becomes a clone.
 */
export function promoteClone(ctx: ZfsContext, host: string, pool: Pool, name: string): DatasetResult {
  const refusal = poolRefusal(pool);
  if (refusal) return refuse(refusal);
  const clone = datasetNamed(pool, name);
  if (clone.origin === undefined) return refuse({ rule: 'promote.no-clone' });
  const [parentName = '', originShort] = clone.origin.split('@');
  const parent = datasetNamed(pool, parentName);
  const at = parent.snapshots.findIndex((snapshot) => snapshot.name === originShort);
  const moved = parent.snapshots.slice(0, at + 1);
  const clash = moved.find((snapshot) => clone.snapshots.some((own) => own.name === snapshot.name));
  if (clash) return refuse({ rule: 'promote.same-snapshot', name: `${name}@${clash.name}` });
  const movedNames = new Set(moved.map((snapshot) => `${parentName}@${snapshot.name}`));
  changeContentNow(ctx, host, pool, (datasets) => {
    const entries = Object.entries(datasets).map(([other, dataset]): [string, Dataset] => {
      if (other === name) {
        const { origin: _, ...own } = dataset;
        const origin = parent.origin === undefined ? {} : { origin: parent.origin };
        return [other, { ...own, ...origin, snapshots: [...moved, ...dataset.snapshots] }];
      }
      if (other === parentName) {
        const left = dataset.snapshots.slice(at + 1);
        return [other, { ...dataset, snapshots: left, origin: `${name}@${originShort}` }];
      }
      const isMoved = dataset.origin !== undefined && movedNames.has(dataset.origin);
      return [other, isMoved ? { ...dataset, origin: `${name}@${dataset.origin?.split('@')[1]}` } : dataset];
    });
    return Object.fromEntries(entries);
  });
  return DONE;
}
