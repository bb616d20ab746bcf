/** The status of a node's storages, for `pvesm status` and the icons of the web interface. */
import { activationErrorOf } from './activate.ts';
import { isForNode, storagesOf } from './config.ts';
import { pluginOf } from './plugins.ts';
import type { Storage, StorageWorld } from './types.ts';

export interface StorageStatus {
  readonly storage: Storage;
  /** `disabled`: switched off, or meant for other nodes. `inactive`: it cannot be used here, `problems` say why. */
  readonly state: 'active' | 'inactive' | 'disabled';
  readonly totalBytes: number;
  readonly usedBytes: number;
  readonly availableBytes: number;
  /** The warnings and errors that the tools print. */
  readonly problems: readonly string[];
}

const NOTHING = { totalBytes: 0, usedBytes: 0, availableBytes: 0 } as const;

/** One storage as this host sees it. */
export function storageStatus(world: StorageWorld, host: string, storage: Storage): StorageStatus {
  const none = { storage, problems: [], ...NOTHING };
  if (storage.isDisabled || !isForNode(storage, host)) return { ...none, state: 'disabled' };
  const obstacle = activationErrorOf(world, host, storage);
  if (obstacle) return { ...none, state: 'inactive', problems: [...obstacle.warnings, obstacle.problem] };
  const space = pluginOf(storage)?.space(world, host, storage);
  if (!space) {
    const problems = [`zfs error: cannot open '${storage.properties.pool}': dataset does not exist`];
    return { ...none, state: 'inactive', problems };
  }
  return { ...none, state: 'active', totalBytes: space.usedBytes + space.availableBytes, ...space };
}

/** All storages of the cluster as this host sees them, by name. */
export function storageStatuses(world: StorageWorld, host: string): readonly StorageStatus[] {
  return storagesOf(world, host).map((storage) => storageStatus(world, host, storage));
}
