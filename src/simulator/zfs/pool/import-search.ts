/** Finds importable pools by scanning device labels (`zpool_search_import()`). */
import { type BlockDevice, blockDevice, deviceNodesOf, isSameDevice } from '../../os/disks/block-devices.ts';
import type { Label, Pool, ZfsWorld } from '../types.ts';
import { isUsable, poolHealth, type VdevHealth } from '../vdev/state.ts';
import { isTopLevel, leavesOf, liveTopLevels, mapLeaves } from '../vdev/tree.ts';
import type { LeafVdev, TopLevel } from '../vdev/types.ts';
import { labelOn } from './label-copies.ts';
import { openPool } from './open-leaves.ts';

/** A device with a label, under the name it was found by. */
interface FoundLabel {
  readonly path: string;
  readonly device: BlockDevice;
  readonly label: Label;
}

/** A pool as an import would find it now. */
export interface Importable {
  /** A copy of the pool with the vdev paths and states that it would have after the import. */
  readonly pool: Pool;
  readonly health: VdevHealth;
  readonly isDestroyed: boolean;
  /** The label that names the last host to use the pool, if it was not exported. */
  readonly usedBy?: Label;
  /** The log vdevs that cannot be opened. */
  readonly missingLogs: readonly TopLevel[];
}

/** Paths to scan: all disk nodes in /dev or, with `-d`, the given paths and their direct children. */
function searchedPaths(world: ZfsWorld, host: string, searchPaths: readonly string[]): readonly string[] {
  const nodes = (world.hardware.hosts[host]?.disks ?? []).flatMap(deviceNodesOf);
  if (searchPaths.length === 0) return nodes.map(({ device }) => device.path);
  const files = Object.entries(world.os[host]?.files ?? {}).filter(([, { kind }]) => kind === 'file');
  const all = [
    ...nodes.flatMap(({ device, links }) => [device.path, ...links]),
    ...files.map(([path]) => path),
  ];
  return all.filter((path) =>
    searchPaths.some(
      (place) => path === place || path.slice(0, path.lastIndexOf('/')) === place.replace(/\/$/, ''),
    ),
  );
}

function foundLabels(world: ZfsWorld, host: string, searchPaths: readonly string[]): readonly FoundLabel[] {
  return searchedPaths(world, host, searchPaths).flatMap((path) => {
    const device = blockDevice(world, host, path);
    const label = device && labelOn(world.zfs[host], device);
    return device && label ? [{ path, device, label }] : [];
  });
}

/** Returns a function that updates a leaf's path to where it was found, unless the stored path still leads there. */
function relocated(
  world: ZfsWorld,
  host: string,
  found: readonly FoundLabel[],
  hasSearchPaths: boolean,
): (leaf: LeafVdev) => LeafVdev {
  return (leaf) => {
    const own = found.filter(({ label }) => label.vdevGuid === leaf.guid);
    const known = blockDevice(world, host, leaf.path);
    const isThere = own.some(({ device, path }) =>
      hasSearchPaths ? path === leaf.path : known && isSameDevice(device, known),
    );
    const path = isThere ? leaf.path : (own[0]?.path ?? leaf.path);
    return path === leaf.path ? leaf : { ...leaf, path };
  };
}

function asOpened(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  found: readonly FoundLabel[],
  hasSearchPaths: boolean,
): Pool {
  const move = relocated(world, host, found, hasSearchPaths);
  const copy: Pool = {
    ...pool,
    topLevels: pool.topLevels.map((place) =>
      isTopLevel(place) ? { ...place, vdev: mapLeaves(place.vdev, move) } : place,
    ),
    spares: pool.spares.map(({ leaf }) => ({ leaf: move(leaf) })),
    caches: pool.caches.map(({ leaf }) => ({ leaf: move(leaf) })),
  };
  openPool(world, host, copy, { isImport: true });
  return copy;
}

function importable(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  found: readonly FoundLabel[],
  hasSearchPaths: boolean,
): Importable | undefined {
  const members = found.filter(({ label }) => label.poolGuid === pool.guid);
  const ids = new Set(liveTopLevels(pool).flatMap(({ vdev }) => leavesOf(vdev).map(({ guid }) => guid)));
  const labels = members.map(({ label }) => label).filter(({ vdevGuid }) => ids.has(vdevGuid));
  const [first] = labels;
  if (!first) return undefined;
  const opened = asOpened(world, host, pool, members, hasSearchPaths);
  const logs = liveTopLevels(opened, 'log').filter(({ vdev }) => !isUsable(vdev));
  return {
    pool: opened,
    health: poolHealth(opened),
    isDestroyed: pool.state === 'destroyed',
    ...(pool.state === 'active' ? { usedBy: first } : {}),
    missingLogs: logs,
  };
}

/**
 * Lists pools that are not imported and have at least one visible member, by name. `searchPaths` are the `-d`
 * arguments.
 */
export function findImportable(
  world: ZfsWorld,
  host: string,
  searchPaths: readonly string[] = [],
): readonly Importable[] {
  const found = foundLabels(world, host, searchPaths);
  return Object.values(world.zfs[host]?.pools ?? {})
    .filter(({ isLoaded }) => !isLoaded)
    .flatMap((pool) => importable(world, host, pool, found, searchPaths.length > 0) ?? [])
    .sort((a, b) => (a.pool.name < b.pool.name ? -1 : 1));
}
