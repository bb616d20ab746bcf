/** The kernel version of a host, as `uname` reports it. */
import { type KernelRelease, releaseOf } from './pve-releases.ts';
import type { OsHost } from './types.ts';

const DEBIAN_KERNEL: KernelRelease = {
  release: '6.12.57+deb13-amd64',
  version: '#1 SMP PREEMPT_DYNAMIC Debian 6.12.57-1 (2025-11-05)',
  builder: 'debian-kernel@lists.debian.org',
};

/** Returns a host's kernel version. Proxmox VE hosts run the Proxmox kernel, all others Debian's. */
export function kernelReleaseOf(os: OsHost | undefined): KernelRelease {
  return os?.pveVersion === undefined ? DEBIAN_KERNEL : releaseOf(os.pveVersion).kernel;
}
