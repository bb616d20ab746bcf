/** The types of storages that are simulated. */
import { isSet } from '../pmxcfs/section-config.ts';
import { cephfs } from './directory/cephfs.ts';
import { directoryDisks } from './directory/disks.ts';
import { directory } from './directory/volumes.ts';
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
  dir: { ...directory, disks: directoryDisks },
  nfs,
  rbd: { ...rbdVolumes, disks: { ...rbdDisks, ...rbdContent } },
  zfspool: { ...zfsVolumes, disks: { ...zfsDisks, ...zfsContent } },
};

/** What a storage does in its own way; undefined for a type that is not simulated. */
export function pluginOf({ type }: Pick<Storage, 'type'>): StoragePlugin | undefined {
  return PLUGINS[type];
}

/** Do all nodes see the same on it? */
export function isShared(storage: Storage): boolean {
  return pluginOf(storage)?.isShared === true || isSet(storage.properties.shared);
}
