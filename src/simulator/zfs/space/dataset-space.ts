/** Space accounting for datasets as in `zfs list` (`dsl_dir`, `dsl_dataset`). All sizes are in bytes. */

import { parentName } from '../dataset/names.ts';
import type { Dataset } from '../dataset-types.ts';
import type { Pool } from '../types.ts';
import { dedupSavedBytes } from '../views/dedup-stats.ts';
import { clonedSpace } from './cloned-space.ts';
import { livePoolSpace } from './space.ts';
import { addSpace, referencedSpace, spaceBornAfter, spaceOfSnapshots, type TreeSpace } from './tree-space.ts';

export interface DatasetSpace {
  readonly used: number;
  readonly usedByDataset: number;
  readonly usedBySnapshots: number;
  readonly usedByChildren: number;
  readonly usedByRefreservation: number;
  readonly available: number;
  readonly referenced: number;
  readonly logicalReferenced: number;
  /** The uncompressed size of the dataset and its descendants. */
  readonly logicalUsed: number;
  /**
   * Logical over physical size, including descendants; 1 without compression. `referencedRatio` covers referenced
   * data only.
   */
  readonly compressRatio: number;
  readonly referencedRatio: number;
}

/** Names of the direct children. */
function childrenOf(pool: Pool, name: string): readonly string[] {
  const prefix = `${name}/`;
  return Object.keys(pool.content.datasets).filter(
    (other) => other.startsWith(prefix) && !other.includes('/', prefix.length),
  );
}

/** Reads a size property that is not inherited (quota, reservation …); 0 means none. */
function ownSize(dataset: Dataset, property: string): number {
  const value = dataset.properties[property] ?? dataset.received[property] ?? '0';
  return value === 'none' ? 0 : Number(value);
}

function originTxg(pool: Pool, { origin }: Dataset): number {
  if (origin === undefined) return 0;
  const [name = '', snapshot] = origin.split('@');
  const found = pool.content.datasets[name]?.snapshots.find((candidate) => candidate.name === snapshot);
  return found?.createTxg ?? 0;
}

interface Parts {
  readonly dataset: TreeSpace;
  readonly snapshots: TreeSpace;
  readonly refreservation: number;
  readonly children: number;
  readonly used: number;
  /** Total of this dataset and its descendants. */
  readonly all: TreeSpace;
}

/** Space charged to the parent: the larger of the child's usage and its reservation. */
function takenByChild(child: Dataset, parts: Parts): number {
  return Math.max(parts.used, ownSize(child, 'reservation'));
}

function partsOf(pool: Pool, name: string, known: Map<string, Parts>): Parts {
  const found = known.get(name);
  if (found) return found;
  const dataset = pool.content.datasets[name];
  if (!dataset) throw new RangeError(`There is no data set '${name}'.`);
  const born = originTxg(pool, dataset);
  const own = spaceBornAfter(dataset.head, born);
  const snapshots = spaceOfSnapshots(dataset, born);
  let [children, all] = [0, addSpace(own, snapshots)];
  for (const child of childrenOf(pool, name)) {
    const below = partsOf(pool, child, known);
    const childDataset = pool.content.datasets[child];
    if (childDataset) children += takenByChild(childDataset, below);
    all = addSpace(all, below.all);
  }
  children += partialReceiveBytes(dataset);
  if (parentName(name) === undefined) children += tablesBytes(pool);
  const refreservation = Math.max(0, ownSize(dataset, 'refreservation') - uniqueBytes(dataset, own));
  const used = own.chargedBytes + snapshots.chargedBytes + children + refreservation;
  const parts = { dataset: own, snapshots, refreservation, children, used, all };
  known.set(name, parts);
  return parts;
}

/** Bytes in the head that are newer than its last snapshot. They count against a refreservation. */
function uniqueBytes(dataset: Dataset, own: TreeSpace): number {
  const last = dataset.snapshots.at(-1);
  return last ? spaceBornAfter(dataset.head, last.createTxg).chargedBytes : own.chargedBytes;
}

/** Bytes of an interrupted receive, which ZFS holds in a hidden clone below the dataset. */
function partialReceiveBytes({ resume, snapshots }: Dataset): number {
  return resume?.tree ? spaceBornAfter(resume.tree, snapshots.at(-1)?.createTxg ?? 0).chargedBytes : 0;
}

function tablesBytes(pool: Pool): number {
  return pool.content.tables.reduce((sum, { count, chargedBytes }) => sum + count * chargedBytes, 0);
}

/** Savings from dedup and cloning. Each owner is charged for a shared block, so they add to the usable space. */
function savedBytes({ content, features }: Pool): number {
  const isCloning = features.block_cloning === 'active';
  return dedupSavedBytes(content) + (isCloning ? clonedSpace(content).savedBytes : 0);
}

/** Space available to this dataset and its descendants (`dsl_dir_space_available()`). */
function availableIn(pool: Pool, name: string, known: Map<string, Parts>): number {
  const dataset = pool.content.datasets[name];
  if (!dataset) return 0;
  const { used } = partsOf(pool, name, known);
  const parent = parentName(name);
  const quota = ownSize(dataset, 'quota') || Number.POSITIVE_INFINITY;
  const limit =
    parent === undefined ? Math.min(quota, livePoolSpace(pool).usableBytes + savedBytes(pool)) : quota;
  const above = parent === undefined ? Number.POSITIVE_INFINITY : availableIn(pool, parent, known);
  const reserved = Math.max(0, ownSize(dataset, 'reservation') - used);
  return Math.max(0, Math.min(above + reserved, limit - used));
}

function ratio({ logicalBytes, physicalBytes }: TreeSpace): number {
  return physicalBytes === 0 ? 1 : Math.max(1, logicalBytes / physicalBytes);
}

const partsCache = new WeakMap<
  Pool['content'],
  { readonly topLevels: Pool['topLevels']; readonly parts: Map<string, Parts> }
>();

function cachedParts(pool: Pool): Map<string, Parts> {
  const found = partsCache.get(pool.content);
  if (found && found.topLevels === pool.topLevels) return found.parts;
  const parts = new Map<string, Parts>();
  partsCache.set(pool.content, { topLevels: pool.topLevels, parts });
  return parts;
}

/** Returns a dataset's space figures. Throws a RangeError if it does not exist. */
export function datasetSpace(pool: Pool, name: string): DatasetSpace {
  const parts = partsOf(pool, name, cachedParts(pool));
  const dataset = pool.content.datasets[name];
  if (!dataset) throw new RangeError(`There is no data set '${name}'.`);
  const referenced = referencedSpace(dataset.head);
  const freeBytes = availableIn(pool, name, cachedParts(pool)) + parts.refreservation;
  const refquota = ownSize(dataset, 'refquota');
  const available =
    refquota === 0 ? freeBytes : Math.min(freeBytes, Math.max(0, refquota - referenced.chargedBytes));
  return {
    used: parts.used,
    usedByDataset: parts.dataset.chargedBytes,
    usedBySnapshots: parts.snapshots.chargedBytes,
    usedByChildren: parts.children,
    usedByRefreservation: parts.refreservation,
    available,
    referenced: referenced.chargedBytes,
    logicalReferenced: referenced.logicalBytes,
    logicalUsed: parts.all.logicalBytes,
    compressRatio: ratio(parts.all),
    referencedRatio: ratio(referenced),
  };
}
