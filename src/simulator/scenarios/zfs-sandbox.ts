/** Builds a ZFS sandbox: a lab whose first node has disks chosen by the user. */
import { diskName } from '../hardware/disk-name.ts';
import type { Disk } from '../hardware/types.ts';
import type { ClusterSpec } from '../scenario.ts';
import { type ZfsSandbox, zfsSandboxName } from './zfs-sandbox-name.ts';

const sectorBytes = 512;

function sandboxDisk(bytes: number, slot: number): Disk {
  const serial = `BENCH${String(slot + 1).padStart(3, '0')}`;
  return {
    device: diskName(slot),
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
export function zfsSandboxSpec(lab: ClusterSpec, sandbox: ZfsSandbox): ClusterSpec {
  const first = lab.hosts.find(({ role }) => role === 'pve');
  const disks = sandbox.disks.flatMap((bytes, slot) => (bytes > 0 ? [sandboxDisk(bytes, slot)] : []));
  return {
    ...lab,
    name: zfsSandboxName(lab.name, sandbox),
    hosts: lab.hosts.map((host) =>
      host === first ? { ...host, disks, zfs: { ...host.zfs, version: sandbox.version } } : host,
    ),
  };
}
