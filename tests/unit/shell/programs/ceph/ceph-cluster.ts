/** The cluster that the samples of the command reference show: pve1 to pve3 with one disk each. */
import type { ClusterSpec } from '#simulator/scenario.ts';
import { openShell } from '../../../support/shell.ts';

const NUMBERS = [1, 2, 3];
/** Half a TB, as in the sample output of `ceph osd tree`. */
const DISK = { device: 'sdb', byId: 'ata-1', sizeBytes: 500_170_000_000, sectorBytes: 512 };
export const FSID = '7c1a5f0e-3f0b-4a44-9f6e-6a2b8d1f90aa';

const pool = { size: 3, minSize: 2, autoscale: 'on', writtenObjectsPerSecond: 0 } as const;

export const sampleSpec: ClusterSpec = {
  name: 'ceph-samples',
  startEpochMs: Date.UTC(2022, 10, 22, 9),
  networks: [{ name: 'lan', label: 'LAN', prefixLength: 24, nic: 'enp1s0' }],
  hosts: NUMBERS.map((n) => ({
    name: `pve${n}`,
    role: 'pve',
    addresses: { lan: `10.10.10.1${n}` },
    disks: [DISK, { ...DISK, device: 'sdc', byId: 'ata-2' }],
    packages: { 'ceph-mon': '19.2.3-pve2' },
  })),
  cluster: {
    clusterName: 'demo',
    configVersion: 3,
    linkNumbers: [0],
    nodes: NUMBERS.map((n) => ({ name: `pve${n}`, nodeId: n, votes: 1, addresses: { 0: `10.10.10.1${n}` } })),
  },
};

/** Starts the cluster of `sampleSpec` with Ceph set up. */
export function sampleCluster() {
  return openShell({
    ...sampleSpec,
    ceph: {
      fsid: FSID,
      network: '10.10.10.0/24',
      monitors: NUMBERS.map((n) => ({ host: `pve${n}`, address: `10.10.10.1${n}` })),
      disks: NUMBERS.map((n) => ({ host: `pve${n}`, device: DISK.device, sizeBytes: DISK.sizeBytes })),
      pools: [
        { ...pool, name: '.mgr', pgCount: 1, application: 'mgr', objects: 2, storedBytes: 0 },
        {
          ...pool,
          name: 'vm-pool',
          pgCount: 32,
          application: 'rbd',
          objects: 1019,
          storedBytes: 3.9 * 2 ** 30,
        },
      ],
    },
  });
}
