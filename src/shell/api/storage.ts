import type { World } from '#simulator/cluster.ts';
import { storagesOf, usableStorage } from '#simulator/storage/config.ts';
import { isShared } from '#simulator/storage/plugins.ts';
import { type StorageStatus, storageStatuses } from '#simulator/storage/status.ts';
import type { Storage } from '#simulator/storage/types.ts';
import { listVolumes } from '#simulator/storage/volumes.ts';
import { fail } from '../pve-cli/errors.ts';
import { valueOrFail } from '../pve-cli/storage-result.ts';
import type { ApiObject } from './schema.ts';

/** A storage's content types, such as `images,rootdir`. */
export function contentText({ content }: Storage): string {
  return content.toSorted().join(',');
}

/** `/storage`: an entry of storage.cfg with its properties as written. */
export type StorageRow = { readonly storage: string; readonly type: string; readonly content: string } & {
  readonly [property: string]: string;
};

/** Lists the cluster's storage definitions, ordered by name. */
export function storageRows(world: World, host: string): StorageRow[] {
  return storagesOf(world, host).map((storage) => ({
    ...storage.properties,
    storage: storage.id,
    type: storage.type,
    content: contentText(storage),
  }));
}

/**
 * Returns one storage's definition (`/storage/NAME`).
 * @throws PveError if the storage does not exist
 */
export function storageConfig(world: World, host: string, { storage = '' }): StorageRow {
  const row = storageRows(world, host).find((one) => one.storage === storage);
  return row ?? fail(`storage '${storage}' does not exist`);
}

/** `/nodes/NODE/storage`: a storage as this node sees it. Sizes in bytes, flags 0 or 1. */
export type StorageStatusRow = {
  readonly storage: string;
  readonly type: string;
  readonly content: string;
  /** Whether the storage is configured for this node and not disabled. */
  readonly enabled: number;
  /** Whether the storage is currently usable. */
  readonly active: number;
  readonly shared: number;
  readonly total: number;
  readonly used: number;
  readonly avail: number;
  /** The used space as a fraction of the total. */
  readonly used_fraction?: number;
};

function statusRow({
  storage,
  state,
  totalBytes,
  usedBytes,
  availableBytes,
}: StorageStatus): StorageStatusRow {
  return {
    storage: storage.id,
    type: storage.type,
    content: contentText(storage),
    enabled: Number(state !== 'disabled'),
    active: Number(state === 'active'),
    shared: Number(isShared(storage)),
    total: totalBytes,
    used: usedBytes,
    avail: availableBytes,
    used_fraction: totalBytes > 0 ? usedBytes / totalBytes : undefined,
  };
}

/** Lists the status of all storages, ordered by name, including those restricted to other nodes. */
export function storageStatusRows(world: World, node: string): StorageStatusRow[] {
  return storageStatuses(world, node).map(statusRow);
}

/** Returns one storage's status on this node (`/nodes/NODE/storage/NAME/status`). */
export function storageStatus(world: World, node: string, { storage = '' }): ApiObject {
  const found = storageStatusRows(world, node).find((one) => one.storage === storage);
  if (!found) return fail(`storage '${storage}' does not exist`);
  const { storage: _, used_fraction: __, ...status } = found;
  return status;
}

/** `/nodes/NODE/storage/NAME/content`: the volumes of the storage's enabled content types. */
export function storageContentRows(
  world: World,
  node: string,
  { storage: id = '', content, vmid }: { readonly [name: string]: string },
): readonly ApiObject[] {
  const usable = valueOrFail(usableStorage(world, node, id));
  const listed = valueOrFail(listVolumes(world, node, usable));
  return listed
    .filter((volume) => usable.content.includes(volume.content))
    .filter((volume) => content === undefined || volume.content === content)
    .filter((volume) => vmid === undefined || volume.vmid === vmid)
    .map((volume) => ({
      content: volume.content,
      format: volume.format,
      size: volume.sizeBytes,
      ...(volume.vmid === undefined ? {} : { vmid: Number(volume.vmid) }),
      volid: volume.id,
    }));
}
