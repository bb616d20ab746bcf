/** Mounting and unmounting file systems (libzfs_mount.c). */
import { localFileSystem } from '../../os/files/filesystem.ts';
import { parentOf } from '../../os/files/paths.ts';
import type { Dataset } from '../dataset-types.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { Pool } from '../types.ts';
import { effectiveValue, mountpointOf, propertyValue } from './effective.ts';
import { zfsFileSystem } from './file-system.ts';
import { datasetNamed, subtree } from './lookup.ts';
import { isSystemRoot, mountAt } from './mounts.ts';
import { isAtOrBelow } from './names.ts';
import { type DatasetRefusal, type DatasetResult, DONE, refuse } from './refusal.ts';

/** Sets the mount state without a transaction group, because it is not stored on disk. */
function setMounted(pool: Pool, name: string, isMounted: boolean): void {
  const replaced = (datasets: Readonly<Record<string, Dataset>>) => {
    const dataset = datasets[name];
    return dataset ? { ...datasets, [name]: { ...dataset, isMounted } } : datasets;
  };
  pool.content = { ...pool.content, datasets: replaced(pool.content.datasets) };
  if (pool.onDisk) pool.onDisk = { ...pool.onDisk, datasets: replaced(pool.onDisk.datasets) };
}

/** Creates the mount point and any missing parent directories. */
function makeMountpoint(ctx: ZfsContext, host: string, path: string): void {
  if (path === '/') return;
  const files = mountAt(ctx.world, host, path) ? zfsFileSystem : localFileSystem;
  if (files.stat(ctx, host, path, true).ok) return;
  makeMountpoint(ctx, host, parentOf(path));
  files.makeDirectory(ctx, host, path);
}

/** Why `zfs mount NAME` is refused; undefined when it can be done. */
function mountRefusal(pool: Pool, name: string): DatasetRefusal | undefined {
  const dataset = datasetNamed(pool, name);
  const mountpoint = mountpointOf(pool, name);
  if (mountpoint === 'legacy') return { rule: 'mount.legacy' };
  if (mountpoint === 'none') return { rule: 'mount.none' };
  if (propertyValue(pool, name, 'canmount') === 'off') return { rule: 'mount.canmount-off' };
  if (dataset.isMounted) return { rule: 'mount.already' };
  return dataset.encryption && !dataset.encryption.isLoaded ? { rule: 'mount.key-not-loaded' } : undefined;
}

/** Mounts one file system, like `zfs mount NAME`. */
export function mountDataset(ctx: ZfsContext, host: string, pool: Pool, name: string): DatasetResult {
  const refusal = mountRefusal(pool, name);
  if (refusal) return refuse(refusal);
  makeMountpoint(ctx, host, mountpointOf(pool, name));
  setMounted(pool, name, true);
  return DONE;
}

function mountAutomatic(ctx: ZfsContext, host: string, pool: Pool, names: readonly string[]): void {
  for (const name of names) {
    if (datasetNamed(pool, name).type !== 'filesystem') continue;
    if (propertyValue(pool, name, 'canmount') === 'on') mountDataset(ctx, host, pool, name);
  }
}

/** Mounts the dataset and its descendants that have `canmount=on`, parents first. */
export function mountBelow(ctx: ZfsContext, host: string, pool: Pool, name: string): void {
  mountAutomatic(ctx, host, pool, subtree(pool, name));
}

/** Mounts a pool's file systems (`zpool_enable_datasets()`), skipping subtrees whose key is not loaded. */
export function mountPool(ctx: ZfsContext, host: string, pool: Pool): void {
  const locked = subtree(pool, pool.name).filter(
    (name) => datasetNamed(pool, name).encryption?.isLoaded === false,
  );
  const open = subtree(pool, pool.name).filter((name) => !locked.some((above) => isAtOrBelow(name, above)));
  mountAutomatic(ctx, host, pool, open);
}

/** Removes an empty mount point that ZFS created automatically. */
function removeMountpoint(ctx: ZfsContext, host: string, pool: Pool, name: string): void {
  const path = mountpointOf(pool, name);
  if (effectiveValue(pool, name, 'mountpoint').source.kind === 'local' || path === '/') return;
  const files = mountAt(ctx.world, host, path) ? zfsFileSystem : localFileSystem;
  files.remove(ctx, host, path);
}

/** Reports whether a mount point is in use, for example as a shell's working directory. */
export type BusyCheck = (mountpoint: string) => boolean;

/**
 * `zfs unmount NAME`: unmounts descendants first, and changes nothing if any is busy. `cleansUp` also removes the
 * mount points that ZFS created.
 */
export function unmountDataset(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  isBusy: BusyCheck = () => false,
  cleansUp = true,
): DatasetResult {
  const mounted = subtree(pool, name).filter((each) => datasetNamed(pool, each).isMounted);
  if (mounted.length === 0) return refuse({ rule: 'mount.not-mounted' });
  const isHeld = (mountpoint: string) => isSystemRoot(ctx.world, host, mountpoint) || isBusy(mountpoint);
  const busy = mounted.toReversed().find((each) => isHeld(mountpointOf(pool, each)));
  if (busy !== undefined) return refuse({ rule: 'mount.busy', mountpoint: mountpointOf(pool, busy) });
  for (const each of mounted.toReversed()) {
    setMounted(pool, each, false);
    if (cleansUp) removeMountpoint(ctx, host, pool, each);
  }
  return DONE;
}
