/** Calculates the space freed by destroying snapshots. */

import { spaceNotIn } from '../space/tree-space.ts';
import type { Pool } from '../types.ts';

/** Bytes referenced only by the named snapshots, including blocks that they share with each other. */
export function reclaimedBytes(pool: Pool, names: readonly string[]): number {
  const byDataset = new Map<string, string[]>();
  for (const name of names) {
    const [dataset = '', snapshot = ''] = name.split('@');
    byDataset.set(dataset, [...(byDataset.get(dataset) ?? []), snapshot]);
  }
  let bytes = 0;
  for (const [name, doomed] of byDataset) {
    const dataset = pool.content.datasets[name];
    if (!dataset) continue;
    const { snapshots, head } = dataset;
    let keptTxg = 0;
    for (const [at, snapshot] of snapshots.entries()) {
      if (!doomed.includes(snapshot.name)) {
        keptTxg = snapshot.createTxg;
        continue;
      }
      const next = snapshots[at + 1]?.tree ?? head;
      bytes += spaceNotIn(snapshot.tree, next, keptTxg).chargedBytes;
    }
  }
  return bytes;
}
