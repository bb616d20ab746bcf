/** Queries on a single host's version, disks and local files, for use in labs. */
import { versionInfo } from '#shell/api/version.ts';
import type { ShellWorld } from '#shell/types.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { diskMounts } from '#simulator/os/disks/disk-file-systems.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';

type World = Readonly<ShellWorld>;

/** The values that `pveversion` prints: the manager's version, its commit and the running kernel. */
export function versionsOf(world: World, host: string): { manager: string; commit: string; kernel: string } {
  const { version, repoid } = versionInfo(world, host);
  return { manager: version, commit: repoid, kernel: kernelReleaseOf(world.os[host]).release };
}

/** The disk whose partition is mounted on the directory; undefined if none is. */
export function diskBehind(world: World, host: string, directory: string): string | undefined {
  const mount = diskMounts(world, host).find(({ target }) => target === directory);
  return mount && blockDevice(world, host, mount.source)?.disk;
}

/** The raw value of `Raw_Read_Error_Rate` that `smartctl` shows of a disk. */
export function readErrorsOf(world: World, host: string, device = ''): number {
  return findDisk(world, host, device)?.readErrorPercent ?? 0;
}
