/** A host's table of mounted datasets. */
import { importedPools } from '../pool-state.ts';
import type { Pool, ZfsWorld } from '../types.ts';
import { mountpointOf, propertyValue } from './effective.ts';

export interface Mount {
  readonly pool: Pool;
  readonly dataset: string;
  /** The absolute path of the mount point, without a trailing slash. */
  readonly mountpoint: string;
  readonly isReadOnly: boolean;
  /** The snapshot's name, if this is a snapshot mounted below `.zfs/snapshot`. */
  readonly snapshot?: string;
}

/** Mounted file systems of all imported pools, sorted by name. */
export function mountsOf(world: ZfsWorld, host: string): readonly Mount[] {
  return importedPools(world, host).flatMap((pool) =>
    Object.keys(pool.content.datasets)
      .filter((name) => pool.content.datasets[name]?.isMounted)
      .sort()
      .map((dataset) => ({
        pool,
        dataset,
        mountpoint: mountpointOf(pool, dataset),
        isReadOnly: pool.isReadOnly || propertyValue(pool, dataset, 'readonly') === 'on',
      })),
  );
}

export function isBelow(path: string, mountpoint: string): boolean {
  return mountpoint === '/' || path === mountpoint || path.startsWith(`${mountpoint}/`);
}

/**
 * Whether this is `/` of a host with root on ZFS. That mount is always busy, and the simulator keeps its files
 * outside the pool.
 */
export function isSystemRoot(world: ZfsWorld, host: string, mountpoint: string): boolean {
  return mountpoint === '/' && world.os[host]?.zfsRoot !== undefined;
}

const SNAPSHOTS = '/.zfs/snapshot/';

/** Finds the mounted dataset or snapshot that contains a path. `below` is the path relative to it. */
export function mountAt(
  world: ZfsWorld,
  host: string,
  path: string,
): { readonly mount: Mount; readonly below: string } | undefined {
  const mount = mountsOf(world, host)
    .filter(({ mountpoint }) => isBelow(path, mountpoint) && !isSystemRoot(world, host, mountpoint))
    .sort((a, b) => b.mountpoint.length - a.mountpoint.length)[0];
  if (!mount) return undefined;
  const rest = path.slice(mount.mountpoint === '/' ? 0 : mount.mountpoint.length);
  if (!rest.startsWith(SNAPSHOTS)) return { mount, below: rest.replace(/^\//, '') };
  const [snapshot = '', ...below] = rest.slice(SNAPSHOTS.length).split('/');
  return { mount: { ...mount, snapshot, isReadOnly: true }, below: below.join('/') };
}
