/** Builds a ZFS sandbox: a lab whose first node has disks chosen by the user. */
import { diskName } from '../hardware/disk-name.ts';
import type { Disk } from '../hardware/types.ts';
import type { ClusterSpec } from '../scenario.ts';
import { type Bench, benchName } from './bench-name.ts';

const sectorBytes = 512;

function benchDisk(bytes: number, place: number): Disk {
  const serial = `BENCH${String(place + 1).padStart(3, '0')}`;
  return {
    device: diskName(place),
    byId: `ata-BENCH-${serial}`,
    serial,
    model: 'BENCH DISK',
    // Round the requested size down to whole sectors.
    sizeBytes: bytes - (bytes % sectorBytes),
    sectorBytes,
    physicalSectorBytes: 4096,
  };
}

/** The lab with the sandbox's disks and OpenZFS version on its first Proxmox VE node. */
export function benchSpec(lab: ClusterSpec, bench: Bench): ClusterSpec {
  const first = lab.hosts.find(({ role }) => role === 'pve');
  const disks = bench.disks.flatMap((bytes, place) => (bytes > 0 ? [benchDisk(bytes, place)] : []));
  return {
    ...lab,
    name: benchName(lab.name, bench),
    hosts: lab.hosts.map((host) =>
      host === first ? { ...host, disks, zfs: { ...host.zfs, version: bench.version } } : host,
    ),
  };
}
