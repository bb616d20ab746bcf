/** The lab's Ceph cluster, with one NVMe OSD per node. Pools and storages are named as in `talk-screenshot.ts`. */
import type { CephSpec } from '../ceph/spec.ts';
import type { HostSpec } from '../scenario.ts';

/** The versions that `pveceph install` installs by default: Pacific on Proxmox VE 7.3, Tentacle on 9.2. */
export const CEPH_VERSIONS = { '7.3': '16.2.9-pve1', '9.2': '20.2.2-pve1' } as const;

export function cephPackages(release: keyof typeof CEPH_VERSIONS): Readonly<Record<string, string>> {
  const names = ['ceph', 'ceph-mds', 'ceph-mgr', 'ceph-mon', 'ceph-osd'];
  return Object.fromEntries(names.map((name) => [name, CEPH_VERSIONS[release]]));
}

/** The `storage.cfg` entries from `pveceph pool create --add_storages` and `pveceph fs create --add-storage`. */
export const CEPH_STORAGES = `rbd: vm_nvme
	content rootdir,images
	krbd 0
	pool vm_nvme

cephfs: cephfs
	path /mnt/pve/cephfs
	content backup,iso,vztmpl
	fs-name cephfs

`;

const GIB = 2 ** 30;

const OBJECT_BYTES = 4 * 2 ** 20;

function pool(name: string, pgCount: number, objects: number): CephSpec['pools'][number] {
  return {
    name,
    size: 3,
    minSize: 2,
    pgCount,
    application: name.startsWith('cephfs') ? 'cephfs' : 'rbd',
    autoscale: 'on',
    objects,
    storedBytes: objects * OBJECT_BYTES,
    writtenObjectsPerSecond: 0,
  };
}

/**
 * Specifies a monitor and an OSD on each host, which needs a disk and an address in the Ceph network. `guestDisks`
 * maps image names to sizes in GiB.
 */
export function labCeph(hosts: readonly HostSpec[], guestDisks: Readonly<Record<string, number>>): CephSpec {
  const monitors = hosts.map(({ name, addresses }) => ({ host: name, address: addresses.corosync1 ?? '' }));
  const disks = hosts.flatMap(({ name, disks: [disk] = [] }) =>
    disk ? [{ host: name, device: disk.device, sizeBytes: disk.sizeBytes }] : [],
  );
  return {
    fsid: '5f0c1d3e-8a47-4c1b-9d52-0e6b7a3f2c91',
    network: '10.10.20.0/24',
    monitors,
    disks,
    metadataServers: hosts.map(({ name }) => name),
    fileSystems: ['cephfs'],
    pools: [
      { ...pool('.mgr', 1, 2), application: 'mgr', storedBytes: 600_000 },
      // One client writes 4 MiB each second.
      { ...pool('vm_nvme', 32, 8192), writtenObjectsPerSecond: 1 },
      pool('cephfs_data', 32, 512),
      { ...pool('cephfs_metadata', 16, 22), storedBytes: 90_000 },
    ],
    images: Object.entries(guestDisks).map(([name, gib]) => ({
      pool: 'vm_nvme',
      name,
      sizeBytes: gib * GIB,
    })),
  };
}
