/**
 * The releases of Proxmox VE that a host can run, with their packages, kernel and Debian base. 7.3 and 8.4 are as
 * first released. 9.2 is as of August 2026.
 */

export type PveRelease = '7.3' | '8.4' | '9.2';

/** The kernel version, as `uname` reports it. */
export interface KernelRelease {
  readonly release: string;
  readonly version: string;
  readonly builder: string;
}

export interface Debian {
  /** The major version, such as `13`. */
  readonly number: number;
  readonly codename: string;
  /** The full version, such as `13.6`. */
  readonly pointRelease: string;
  readonly packages: Readonly<Record<string, string>>;
}

interface ReleaseFacts {
  /** Version and commit of pve-manager. */
  readonly pveVersion: string;
  readonly kernel: KernelRelease;
  /** Version of QEMU in its package pve-qemu-kvm. */
  readonly qemu: string;
  /** The packages that Proxmox VE adds to Debian's, with their versions. */
  readonly packages: Readonly<Record<string, string>>;
  readonly debian: Debian;
}

const KERNEL_BUILDER = 'build@proxmox';

export const trixie: Debian = {
  number: 13,
  codename: 'trixie',
  pointRelease: '13.6',
  packages: {
    bash: '5.2.37-2+b5',
    'openssh-server': '1:10.0p1-7',
    chrony: '4.6.1-3',
    systemd: '257.13-1~deb13u1',
    coreutils: '9.7-3',
    'man-db': '2.13.1-1',
  },
};

const bookworm: Debian = {
  number: 12,
  codename: 'bookworm',
  pointRelease: '12.10',
  packages: {
    bash: '5.2.15-2+b7',
    'openssh-server': '1:9.2p1-2+deb12u5',
    chrony: '4.3-2+deb12u1',
    systemd: '252.36-1~deb12u1',
    coreutils: '9.1-1',
    'man-db': '2.11.2-2',
  },
};

const bullseye: Debian = {
  number: 11,
  codename: 'bullseye',
  pointRelease: '11.5',
  packages: {
    bash: '5.1-2+deb11u1',
    'openssh-server': '1:8.4p1-5+deb11u1',
    chrony: '4.0-8+deb11u2',
    systemd: '247.3-7+deb11u1',
    coreutils: '8.32-4+b1',
    'man-db': '2.9.4-2',
  },
};

export const pveReleases: Readonly<Record<PveRelease, ReleaseFacts>> = {
  '7.3': {
    pveVersion: '7.3-3/c3928077',
    kernel: {
      release: '5.15.74-1-pve',
      version: '#1 SMP PVE 5.15.74-1 (Mon, 14 Nov 2022 20:17:15 +0100)',
      builder: KERNEL_BUILDER,
    },
    qemu: '7.1.0',
    packages: {
      corosync: '3.1.7-pve1',
      libknet1: '1.24-pve2',
      libqb: '1.0.5-1',
      'proxmox-ve': '7.3-1',
      'pve-manager': '7.3-3',
      'pve-cluster': '7.3-1',
      'pve-ha-manager': '3.5.1',
      'pve-qemu-kvm': '7.1.0-4',
      'qemu-server': '7.3-1',
      'pve-container': '4.4-2',
      'libpve-storage-perl': '7.2-12',
      'zfsutils-linux': '2.1.6-pve1',
      openssl: '1.1.1n-0+deb11u3',
    },
    debian: bullseye,
  },
  '8.4': {
    pveVersion: '8.4.1/2a5fa54a8503f96d',
    kernel: {
      release: '6.8.12-9-pve',
      version: '#1 SMP PREEMPT_DYNAMIC PMX 6.8.12-9 (2025-03-16T19:18Z)',
      builder: KERNEL_BUILDER,
    },
    qemu: '9.2.0',
    packages: {
      corosync: '3.1.9-pve1',
      libknet1: '1.30-pve2',
      libqb: '1.0.5-1',
      'proxmox-ve': '8.4.0',
      'pve-manager': '8.4.1',
      'pve-cluster': '8.1.0',
      'pve-ha-manager': '4.0.7',
      'pve-qemu-kvm': '9.2.0-5',
      'qemu-server': '8.3.12',
      'pve-container': '5.2.6',
      'libpve-storage-perl': '8.3.6',
      'zfsutils-linux': '2.2.7-pve2',
      openssl: '3.0.15-1~deb12u1',
    },
    debian: bookworm,
  },
  '9.2': {
    pveVersion: '9.2.11/f6997e698c7933ea',
    kernel: {
      release: '7.0.14-14-pve',
      version: '#1 SMP PREEMPT_DYNAMIC PMX 7.0.14-14 (2026-08-22T15:01Z)',
      builder: KERNEL_BUILDER,
    },
    qemu: '11.0.3',
    packages: {
      corosync: '3.1.10-pve3',
      libknet1: '1.35-pve1',
      libqb: '2.0.8-1',
      'proxmox-ve': '9.2.0',
      'pve-manager': '9.2.11',
      'pve-cluster': '9.1.6',
      'pve-ha-manager': '5.2.5',
      'pve-qemu-kvm': '11.0.3-2',
      'qemu-server': '9.2.6',
      'pve-container': '6.1.13',
      'libpve-storage-perl': '9.1.8',
      'zfsutils-linux': '2.4.3-pve1',
      openssl: '3.5.4-1',
    },
    debian: trixie,
  },
};

/** The release that a version such as `8.4.1/2a5fa54a8503f96d` belongs to; 9.2 for one that is not in the table. */
export function releaseOf(pveVersion: string): ReleaseFacts {
  const name = /^\d+\.\d+/.exec(pveVersion)?.[0];
  const known = Object.entries(pveReleases).find(([release]) => release === name);
  return known?.[1] ?? pveReleases['9.2'];
}

/** The Debian release with this major version. Falls back to the newest. */
export function debianByMajorVersion(number: string): Debian {
  return [bullseye, bookworm].find((debian) => String(debian.number) === number) ?? trixie;
}
