/** The types of storages that are simulated. */

import { isOn } from '../settings/values.ts';
import { cephfs } from './directory/cephfs.ts';
import { directoryDisks } from './directory/disks.ts';
import { directoryPlugin } from './directory/volumes.ts';
import { nfs } from './nfs/plugin.ts';
import type { StoragePlugin } from './plugin.ts';
import { rbdContent } from './rbd/content.ts';
import { rbdDisks } from './rbd/disks.ts';
import { rbdVolumes } from './rbd/volumes.ts';
import type { Storage } from './types.ts';
import { zfsContent } from './zfspool/content.ts';
import { zfsDisks } from './zfspool/disks.ts';
import { zfsVolumes } from './zfspool/volumes.ts';

const PLUGINS: Readonly<Record<string, StoragePlugin>> = {
  cephfs,
  dir: { ...directoryPlugin, disks: directoryDisks },
  nfs,
  rbd: { ...rbdVolumes, disks: { ...rbdDisks, ...rbdContent } },
  zfspool: { ...zfsVolumes, disks: { ...zfsDisks, ...zfsContent } },
};

/** The plugin for a storage's type; undefined if the type is not simulated. */
export function pluginOf({ type }: Pick<Storage, 'type'>): StoragePlugin | undefined {
  return PLUGINS[type];
}

/** Whether all nodes see the same content, by the storage's type or its `shared` option. */
export function isShared(storage: Storage): boolean {
  return pluginOf(storage)?.isShared === true || isOn(storage.properties.shared);
}
