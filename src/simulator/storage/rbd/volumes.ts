/** Lists the volumes of an `rbd` storage and reports their paths and the storage's space (`RBDPlugin`). */

import { cephClusterOf } from '../../ceph/config.ts';
import {
  availableBytes,
  devicePath,
  imageKey,
  imagesOf,
  isStalled,
  monitorsAnswer,
} from '../../ceph/on-demand.ts';
import type { CephCluster, RbdImage } from '../../ceph/types.ts';
import { byteLength } from '../../os/files/content.ts';
import { runningPmxcfs } from '../../pmxcfs/cluster-status.ts';
import { guestsOf } from '../../pmxcfs/guests.ts';
import type { StoragePlugin } from '../plugin.ts';
import type { Storage, StorageWorld, Volume } from '../types.ts';

/** Matches the name of a guest's image and captures its VMID (`rbd_ls`). */
const GUEST_IMAGE = /^(?:vm|base)-(\d+)-/;

export function rbdPool({ properties }: Storage): string {
  return properties.pool ?? 'rbd';
}

/** The `rbd:` path that QEMU opens. */
function pathOf(storage: Storage, image: string): string {
  const keyring = `/etc/pve/priv/ceph/${storage.id}.keyring`;
  return `rbd:${rbdPool(storage)}/${image}:conf=/etc/pve/ceph.conf:id=admin:keyring=${keyring}`;
}

function isOfContainer(world: StorageWorld, host: string, vmid: string): boolean {
  const running = runningPmxcfs(world, host);
  const guests = running ? guestsOf(running.pmxcfs.database) : [];
  return guests.find((guest) => guest.vmid === vmid)?.type === 'lxc';
}

interface StorageLocation {
  readonly host: string;
  readonly storage: Storage;
  readonly cluster: CephCluster;
}

function volumeOf(
  world: StorageWorld,
  { host, storage, cluster }: StorageLocation,
  image: RbdImage,
): Volume[] {
  const { name, parent = '', content } = image;
  const [, vmid] = GUEST_IMAGE.exec(name) ?? [];
  if (vmid === undefined) return [];
  const [, base] = /^(.+)@__base__$/.exec(parent) ?? [];
  return [
    {
      id: `${storage.id}:${base === undefined ? '' : `${base}/`}${name}`,
      storage: storage.id,
      format: 'raw',
      content: isOfContainer(world, host, vmid) ? 'rootdir' : 'images',
      sizeBytes: byteLength(content),
      vmid,
      image: imageKey(image),
      path: pathOf(storage, name),
      device: devicePath(cluster, image),
    },
  ];
}

export const rbdVolumes: Omit<StoragePlugin, 'disks'> = {
  isShared: true,
  noun: 'rbd',
  canReplicate: false,
  obstacle(world, host) {
    const cluster = cephClusterOf(world, host);
    if (cluster && monitorsAnswer(world, cluster, host)) return undefined;
    const problem = cluster ? 'got timeout' : "rbd error: rbd: couldn't connect to the cluster!";
    return { warnings: [], problem };
  },
  space(world, host, storage) {
    const cluster = cephClusterOf(world, host);
    const pool = cluster?.pools.find(({ name }) => name === rbdPool(storage));
    return cluster && pool && { usedBytes: pool.storedBytes, availableBytes: availableBytes(cluster, pool) };
  },
  volumes(world, host, storage) {
    const cluster = cephClusterOf(world, host);
    if (!cluster) return [];
    const location = { host, storage, cluster };
    return imagesOf(cluster, rbdPool(storage)).flatMap((image) => volumeOf(world, location, image));
  },
  isStalled(world, host, storage) {
    const cluster = cephClusterOf(world, host);
    return cluster !== undefined && isStalled(world, cluster, host, rbdPool(storage));
  },
  path(storage, name) {
    const [, image] = /^(?:base-\d+-\S+\/)?((?:vm|base)-\d+-\S+)$/.exec(name) ?? [];
    return image && pathOf(storage, image);
  },
};
