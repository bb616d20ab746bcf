/** Finds a pool's vdev by name, path or GUID (`zpool_find_vdev()`). */
import type { Pool } from '../types.ts';
import { isDevicePath, partitionPath } from './names.ts';
import { liveTopLevels } from './tree.ts';
import type { GroupVdev, LeafVdev, TopLevel, Vdev } from './types.ts';

/** A vdev with its position in the tree. */
export interface PlacedVdev {
  readonly vdev: Vdev;
  readonly top: TopLevel;
  /** The parent group; absent for a top-level vdev. */
  readonly parent?: GroupVdev;
  /** Index in the pool or in its parent. */
  readonly place: number;
}

export type FoundVdev =
  | ({ readonly kind: 'vdev' } & PlacedVdev)
  | { readonly kind: 'spare'; readonly vdev: LeafVdev }
  | { readonly kind: 'cache'; readonly vdev: LeafVdev };

/** Directories that a short name is looked up in. */
const SEARCH_PATH = [
  'disk/by-vdev',
  'mapper',
  'disk/by-partlabel',
  'disk/by-partuuid',
  'disk/by-label',
  'disk/by-uuid',
  'disk/by-id',
  'disk/by-path',
].map((part) => `/dev/${part}`);

function* walk(
  top: TopLevel,
  vdev: Vdev,
  place: number,
  parent: GroupVdev | undefined,
): Generator<PlacedVdev> {
  yield { vdev, top, place, ...(parent ? { parent } : {}) };
  if (vdev.type === 'leaf') return;
  for (const [index, child] of vdev.children.entries()) yield* walk(top, child, index, vdev);
}

/** Every vdev of the tree, parents before their children. */
export function* placedVdevs(pool: Pick<Pool, 'topLevels'>): Generator<PlacedVdev> {
  for (const top of liveTopLevels(pool)) yield* walk(top, top.vdev, top.id, undefined);
}

/**
 * Checks whether a name refers to this leaf. The name may omit the directory and, for a whole disk, the partition
 * suffix.
 */
export function matchesLeafName(leaf: LeafVdev, name: string): boolean {
  const asOpened = (path: string) =>
    leaf.isWholeDisk && isDevicePath(leaf.path) ? partitionPath(path) : path;
  if (name.startsWith('/')) return asOpened(name) === leaf.path;
  return [...SEARCH_PATH, '/dev'].some((directory) => asOpened(`${directory}/${name}`) === leaf.path);
}

/** Prefixes of group names such as `mirror-0`, `raidz1-0` and `draid2-0`. The part after a colon is ignored. */
const INTERIOR = /^(raidz|spare|replacing|root|mirror|draid)/;
const DRAID_SPARE = /^draid\d-\d+-\d+$/;

function matchesGroupName({ vdev, place }: PlacedVdev, name: string): boolean {
  const match = /^([a-z]+)(\d?)(?::[^-]*)?-(\d+)$/.exec(name);
  if (!match || vdev.type !== match[1] || place !== Number(match[3])) return false;
  return match[2] === '' || ('parity' in vdev && vdev.parity === Number(match[2]));
}

function matcher(name: string): (placed: PlacedVdev) => boolean {
  if (/^\d+$/.test(name)) return ({ vdev }) => vdev.guid === name;
  if (INTERIOR.test(name) && !DRAID_SPARE.test(name)) return (placed) => matchesGroupName(placed, name);
  return ({ vdev }) => vdev.type === 'leaf' && (vdev.path === name || matchesLeafName(vdev, name));
}

/** Finds a vdev by searching the vdev tree, then the spares, then the cache devices. */
export function findVdev(
  pool: Pick<Pool, 'topLevels' | 'spares' | 'caches'>,
  name: string,
): FoundVdev | undefined {
  const matches = matcher(name);
  for (const placed of placedVdevs(pool)) if (matches(placed)) return { kind: 'vdev', ...placed };
  for (const kind of ['spare', 'cache'] as const) {
    for (const { leaf } of kind === 'spare' ? pool.spares : pool.caches) {
      if (leaf.guid === name || leaf.path === name || matchesLeafName(leaf, name))
        return { kind, vdev: leaf };
    }
  }
  return undefined;
}
