/** `/sys`: files that expose and change kernel state. */

import { disksOf, plugDisk, pullDisk } from '#simulator/hardware/disks.ts';
import { cardModel } from '#simulator/hardware/network-card.ts';
import type { Disk } from '#simulator/hardware/types.ts';
import { SECTOR } from '#simulator/os/disks/block-devices.ts';
import type { FileResult, FileStat, FileSystem } from '#simulator/os/types.ts';
import { parameterNames, parameterValue, setParameter } from '#simulator/zfs/parameters.ts';
import { deviceFileSystem } from './devices.ts';
import { carrierChanges, type InterfaceView, interfacesOf } from './programs/network/interfaces.ts';
import type { ShellContext } from './types.ts';

const ZFS_PARAMETERS = '/sys/module/zfs/parameters';
/** sysfs reports the page size as the size of every file. */
const PAGE_BYTES = 4096;

/** A file of sysfs. */
interface SysfsFile {
  /** Reads the file, and returns undefined if it currently has no value. Absent for a write-only file. */
  readonly read?: () => string | undefined;
  /** Receives the trimmed text and returns false if it is invalid. Absent for a read-only file. */
  readonly write?: (text: string) => boolean;
}

function zfsParameter(ctx: ShellContext, host: string, name: string): SysfsFile {
  return {
    read: () => `${parameterValue(ctx.world, host, name) ?? 0}\n`,
    write: (text) => /^\d{1,15}$/.test(text) && setParameter(ctx, host, name, Number(text)),
  };
}

function readOnlyValue(value: number): SysfsFile {
  return { read: () => `${value}\n` };
}

/** `echo 1 > …/delete`: detaches a SCSI disk as if it had been pulled. */
function diskRemoval(ctx: ShellContext, host: string, device: string): SysfsFile {
  return {
    write: (text) => {
      const isValid = /^\d+$/.test(text);
      if (isValid) pullDisk(ctx, host, device);
      return isValid;
    },
  };
}

function diskControls(
  ctx: ShellContext,
  host: string,
  disk: Disk,
): readonly (readonly [string, SysfsFile])[] {
  const directory = `/sys/block/${disk.device}`;
  const { sizeBytes, sectorBytes, physicalSectorBytes = sectorBytes, isRotational = false } = disk;
  const isRemovable = disk.device.startsWith('sd') && disk !== ctx.world.hardware.hosts[host]?.systemDisk;
  const removal = diskRemoval(ctx, host, disk.device);
  return [
    [`${directory}/size`, readOnlyValue(Math.floor(sizeBytes / SECTOR))],
    [`${directory}/queue/rotational`, readOnlyValue(isRotational ? 1 : 0)],
    [`${directory}/queue/logical_block_size`, readOnlyValue(sectorBytes)],
    [`${directory}/queue/physical_block_size`, readOnlyValue(physicalSectorBytes)],
    ...(isRemovable ? [[`${directory}/device/delete`, removal] as const] : []),
  ];
}

/** `echo '- - -' > …/scan`: rescans the host adapter for disks. */
function diskScan(ctx: ShellContext, host: string): SysfsFile {
  return {
    write: (text) => {
      if (!/^[-\d]+ [-\d]+ [-\d]+$/.test(text)) return false;
      for (const { device, isPulled } of ctx.world.hardware.hosts[host]?.disks ?? []) {
        if (isPulled && device.startsWith('sd')) plugDisk(ctx, host, device);
      }
      return true;
    },
  };
}

/**
 * Returns the files in `/sys/class/net/NAME`. As in Linux, `carrier` and `speed` cannot be read while the interface
 * is down.
 */
function interfaceControls(
  { world }: ShellContext,
  host: string,
  view: InterfaceView,
): (readonly [string, SysfsFile])[] {
  const { name, kind, isUp, hasCarrier } = view;
  const hasSpeed = isUp && kind !== 'loopback';
  const values: Record<string, () => string | number | undefined> = {
    address: () => view.mac,
    carrier: () => (isUp ? Number(hasCarrier) : undefined),
    carrier_changes: () => carrierChanges(world, host, name).length,
    operstate: () => (kind === 'loopback' || kind === 'tap' ? 'unknown' : hasCarrier ? 'up' : 'down'),
    speed: () => (hasSpeed ? (hasCarrier ? cardModel(view.card).speedMbit : -1) : undefined),
  };
  return Object.entries(values).map(([file, value]) => [
    `/sys/class/net/${name}/${file}`,
    { read: () => value()?.toString().concat('\n') },
  ]);
}

function controls(ctx: ShellContext, host: string): ReadonlyMap<string, SysfsFile> {
  const parameters = parameterNames(ctx.world, host).map(
    (name) => [`${ZFS_PARAMETERS}/${name}`, zfsParameter(ctx, host, name)] as const,
  );
  const disks = disksOf(ctx.world, host);
  const present = disks.filter(({ isPulled }) => !isPulled);
  const scan = disks.some(({ device }) => device.startsWith('sd'))
    ? [['/sys/class/scsi_host/host0/scan', diskScan(ctx, host)] as const]
    : [];
  const network = interfacesOf(ctx.world, host).flatMap((view) => interfaceControls(ctx, host, view));
  return new Map([
    ...parameters,
    ...scan,
    ...network,
    ...present.flatMap((disk) => diskControls(ctx, host, disk)),
  ]);
}

function statusOf(ctx: ShellContext, host: string, path: string): FileStat | undefined {
  const paths = [...controls(ctx, host).keys()];
  const isDirectory = path === '/sys' || paths.some((other) => other.startsWith(`${path}/`));
  if (!isDirectory && !paths.includes(path)) return undefined;
  return {
    kind: isDirectory ? 'directory' : 'file',
    content: '',
    mode: isDirectory ? 0o755 : 0o644,
    owner: 'root',
    group: 'root',
    modifiedAtMs: ctx.world.os[host]?.upSinceMs ?? 0,
    path,
    sizeBytes: isDirectory ? 0 : PAGE_BYTES,
    blocks: 0,
    inode: path.length,
    links: 1,
  };
}

/** Writes to an existing file. An empty text only opens it. */
function writeControl(ctx: ShellContext, host: string, path: string, text: string): FileResult<void> {
  const control = controls(ctx, host).get(path);
  if (!control) return { ok: false, errno: statusOf(ctx, host, path) ? 'EISDIR' : 'EACCES' };
  if (!control.write) return { ok: false, errno: 'EACCES' };
  const isAccepted = text === '' || control.write(text.trim());
  return isAccepted ? { ok: true, value: undefined } : { ok: false, errno: 'EINVAL' };
}

export const sysFileSystem: FileSystem<ShellContext> = {
  ...deviceFileSystem,
  stat(ctx, host, path) {
    const value = statusOf(ctx, host, path);
    return value ? { ok: true, value } : { ok: false, errno: 'ENOENT' };
  },
  list(ctx, host, path) {
    const status = statusOf(ctx, host, path);
    if (status?.kind !== 'directory') return { ok: false, errno: status ? 'ENOTDIR' : 'ENOENT' };
    const below = [...controls(ctx, host).keys()].filter((other) => other.startsWith(`${path}/`));
    const names = new Set(below.map((other) => other.slice(path.length + 1).split('/')[0] ?? ''));
    return { ok: true, value: [...names].sort() };
  },
  read(ctx, host, path) {
    const control = controls(ctx, host).get(path);
    if (!control) return { ok: false, errno: statusOf(ctx, host, path) ? 'EISDIR' : 'ENOENT' };
    const value = control.read?.();
    return value === undefined
      ? { ok: false, errno: control.read ? 'EINVAL' : 'EACCES' }
      : { ok: true, value };
  },
  write: (ctx, host, path, text) => writeControl(ctx, host, path, text),
  setTimes: (ctx, host, path) => writeControl(ctx, host, path, ''),
};
