/** Lists the volumes of a ZFS storage and reports their paths and the storage's space. */

import { mountpointOf, sizeProperty } from '../../zfs/dataset/effective.ts';
import { findImportable } from '../../zfs/pool/import-search.ts';
import { poolByName, poolNameOf } from '../../zfs/pool-state.ts';
import { datasetSpace } from '../../zfs/space/dataset-space.ts';
import type { Pool, ZfsWorld } from '../../zfs/types.ts';
import type { StoragePlugin } from '../plugin.ts';
import type { Storage, Volume } from '../types.ts';
import { storageDatasetOf } from './location.ts';

/** Matches the volume names of VMs, containers and their templates (`ZFSPoolPlugin::parse_volname`). */
const ZFS_VOLUME = /^(base|vm|basevol|subvol)-(\d+)-\S+$/;

/** The prefix in a linked clone's volume id, such as `basevol-101-disk-0/`; empty for other volumes. */
function baseOf(origin: string | undefined): string {
  const [, base] = /([^/]+)@__base__$/.exec(origin ?? '') ?? [];
  return base === undefined ? '' : `${base}/`;
}

function zfsVolume(storage: Storage, pool: Pool, dataset: string): Volume | undefined {
  const name = dataset.slice(dataset.lastIndexOf('/') + 1);
  const [, kind = '', vmid = ''] = ZFS_VOLUME.exec(name) ?? [];
  const { type, origin } = pool.content.datasets[dataset] ?? {};
  if (vmid === '' || type === undefined) return undefined;
  const isVolume = type === 'volume';
  if (isVolume === kind.endsWith('vol')) return undefined;
  return {
    id: `${storage.id}:${baseOf(origin)}${name}`,
    storage: storage.id,
    format: isVolume ? 'raw' : 'subvol',
    content: isVolume ? 'images' : 'rootdir',
    sizeBytes: sizeProperty(pool, dataset, isVolume ? 'volsize' : 'refquota'),
    vmid,
    dataset,
    path: isVolume ? `/dev/zvol/${dataset}` : mountpointOf(pool, dataset),
  };
}

/** The last line that `zpool import` prints when the plugin tries to import the pool. */
function importError(world: ZfsWorld, host: string, name: string): string {
  const found = findImportable(world, host).find(
    ({ pool, isDestroyed }) => pool.name === name && !isDestroyed,
  );
  if (found?.usedBy && found.usedBy.hostId !== world.zfs[host]?.hostId)
    return "The pool can be imported, use 'zpool import -f' to import the pool.";
  const reason = found?.missingLogs.length
    ? 'one or more devices is currently unavailable'
    : 'no such pool available';
  return `cannot import '${name}': ${reason}`;
}

export const zfsVolumes: Omit<StoragePlugin, 'disks'> = {
  isShared: false,
  noun: 'zfs',
  canReplicate: true,
  obstacle(world, host, { id, properties }) {
    const pool = poolNameOf(properties.pool ?? '');
    if (poolByName(world, host, pool)) return undefined;
    const unknown = `zfs error: cannot open '${pool}': no such pool\n`;
    return {
      warnings: [unknown, unknown],
      problem: `could not activate storage '${id}', zfs error: ${importError(world, host, pool)}\n`,
    };
  },
  space(world, host, storage) {
    const location = storageDatasetOf(world, host, storage);
    if (!location) return undefined;
    const { used, available } = datasetSpace(location.pool, location.dataset);
    return { usedBytes: used, availableBytes: available };
  },
  volumes(world, host, storage) {
    const location = storageDatasetOf(world, host, storage);
    if (!location) return [];
    const prefix = `${location.dataset}/`;
    return Object.keys(location.pool.content.datasets)
      .filter((name) => name.startsWith(prefix) && !name.includes('/', prefix.length))
      .flatMap((name) => zfsVolume(storage, location.pool, name) ?? []);
  },
  isStalled: (world, host, storage) => storageDatasetOf(world, host, storage)?.pool.isSuspended === true,
  path({ properties }, name) {
    const [, last, kind] = /^(?:base(?:vol)?-\d+-\S+\/)?((base|basevol|vm|subvol)-\d+-\S+)$/.exec(name) ?? [];
    if (last === undefined) return undefined;
    const mountpoint = properties.mountpoint ?? `/${properties.pool}`;
    return kind?.endsWith('vol') ? `${mountpoint}/${last}` : `/dev/zvol/${properties.pool}/${last}`;
  },
};
