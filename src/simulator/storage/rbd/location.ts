/** Finds the RBD image of a volume in the node's Ceph cluster. */
import { cephClusterOf } from '../../ceph/config.ts';
import type { CephCluster, RbdImage } from '../../ceph/types.ts';
import type { StorageResult, StorageWorld, Volume } from '../types.ts';

export interface ImageLocation {
  readonly cluster: CephCluster;
  readonly image: RbdImage;
}

/** The image of a volume, and its cluster; undefined where it is gone. */
export function imageLocationOf(
  world: StorageWorld,
  host: string,
  { image: key = '' }: Volume,
): ImageLocation | undefined {
  const cluster = cephClusterOf(world, host);
  const image = cluster?.images[key];
  return cluster && image && { cluster, image };
}

/** A failed result with an error message of the `rbd` command. */
export function rbdError<T>(message: string): StorageResult<T> {
  return { ok: false, refusal: { rule: 'storage.rbd-error', message } };
}

/** Runs `act` on a volume's image, or returns `volume.missing`. */
export function withImage<T>(
  world: StorageWorld,
  host: string,
  volume: Volume,
  act: (location: ImageLocation) => StorageResult<T>,
): StorageResult<T> {
  const location = imageLocationOf(world, host, volume);
  return location ? act(location) : { ok: false, refusal: { rule: 'volume.missing', volume: volume.id } };
}
