/** The part of the package archives the course installs from: Debian 13 and the Proxmox VE 9 repository. */
import { CEPH_VERSIONS } from '#simulator/scenarios/lab-ceph.ts';

export type PackageOrigin = 'debian' | 'debian-security' | 'pve' | 'ceph';

export interface PackageFacts {
  readonly version: string;
  readonly architecture: 'amd64' | 'all';
  readonly origin: PackageOrigin;
  readonly downloadBytes: number;
  readonly installedBytes: number;
  /** Dependencies, except those that every host already has. */
  readonly dependsOn: readonly string[];
  readonly description: string;
  /** Installed as a dependency and eligible for `apt autoremove`. */
  readonly isLibrary?: boolean;
  /** The package is preinstalled on every Proxmox VE host. */
  readonly isPartOfPve?: boolean;
}

/** The Ceph releases that Proxmox VE 9.2 offers. Each has a repository of its own. */
export const CEPH_RELEASES = [
  { name: 'squid', title: '19.2 Squid', version: '19.2.3-pve2' },
  { name: 'tentacle', title: '20.2 Tentacle', version: CEPH_VERSIONS['9.2'] },
] as const;

const KIB = 1024;

/** A package of Proxmox's Ceph repository. The sizes are estimates. */
function cephPackage(
  description: string,
  downloadKb: number,
  dependsOn: readonly string[] = [],
): PackageFacts {
  return {
    version: CEPH_VERSIONS['9.2'],
    architecture: 'amd64',
    origin: 'ceph',
    downloadBytes: downloadKb * 1000,
    installedBytes: 4 * downloadKb * KIB,
    dependsOn,
    description,
  };
}

/**
 * Packages that can be installed from the archive. Versions of
 * Debian 13 (trixie).
 */
export const packageCatalogue: Readonly<Record<string, PackageFacts>> = {
  ceph: cephPackage('distributed storage and file system', 17, ['ceph-mgr', 'ceph-mon', 'ceph-osd']),
  'ceph-mds': cephPackage('metadata server for the ceph distributed file system', 2400),
  'ceph-mgr': cephPackage('manager for the ceph distributed storage system', 1200),
  'ceph-mon': cephPackage('monitor server for the ceph storage system', 6900),
  'ceph-osd': cephPackage('OSD server for the ceph storage system', 17_000),
  'corosync-qdevice': {
    version: '3.0.3-2',
    architecture: 'amd64',
    origin: 'debian',
    downloadBytes: 86_700,
    installedBytes: 262 * KIB,
    dependsOn: ['corosync', 'libnss3-tools'],
    description: 'cluster engine quorum device daemon',
  },
  'corosync-qnetd': {
    version: '3.0.3-2',
    architecture: 'amd64',
    origin: 'debian',
    downloadBytes: 69_900,
    installedBytes: 206 * KIB,
    dependsOn: ['libnss3-tools'],
    description: 'cluster engine quorum device network daemon',
  },
  'openssh-server': {
    version: '1:10.0p1-7',
    architecture: 'amd64',
    origin: 'debian',
    downloadBytes: 601_000,
    installedBytes: 3_400 * KIB,
    dependsOn: [],
    description: 'secure shell (SSH) server, for secure access from remote machines',
  },
  'libnss3-tools': {
    version: '2:3.110-1',
    architecture: 'amd64',
    origin: 'debian',
    downloadBytes: 1_171_000,
    installedBytes: 5_060 * KIB,
    dependsOn: ['libnss3'],
    description: 'Network Security Service tools',
    isLibrary: true,
  },
  libnss3: {
    version: '2:3.110-1',
    architecture: 'amd64',
    origin: 'debian',
    downloadBytes: 1_391_000,
    installedBytes: 4_210 * KIB,
    dependsOn: ['libnspr4'],
    description: 'Network Security Service libraries',
    isPartOfPve: true,
    isLibrary: true,
  },
  libnspr4: {
    version: '2:4.36-1',
    architecture: 'amd64',
    origin: 'debian',
    downloadBytes: 110_000,
    installedBytes: 326 * KIB,
    dependsOn: [],
    description: 'NetScape Portable Runtime Library',
    isPartOfPve: true,
    isLibrary: true,
  },
};
