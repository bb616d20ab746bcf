/** `mount`, `umount`, `findmnt` and `mountpoint`. */

import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { diskMounts, mountFileSystem, unmountFileSystem } from '#simulator/os/disks/disk-file-systems.ts';
import { unbind } from '#simulator/os/files/binds.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import type { DiskMount } from '#simulator/os/types.ts';
import { contentsOf } from '../../block-devices/contents.ts';
import { probedNode, rejectIfPresent } from '../../block-devices/operand.ts';
import { statFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { columnsTable } from '../block/columns-table.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { type Mount, mountsOf } from './mounts.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const USAGE_ERROR = 1;
const FAILED = 32;

function listMounts(process: Process, type: string | undefined): number {
  for (const mount of mountsOf(process.ctx.world, process.host)) {
    if (type !== undefined && !type.split(',').includes(mount.type)) continue;
    process.out(`${mount.source} on ${mount.target} type ${mount.type} (${mount.options})\n`);
  }
  return 0;
}

function runMount(process: Process): number {
  const parsed = parseOptions(
    [...declareOptions('-t/--types=', '-o/--options=', '-l/--show-labels')],
    process.args,
    { missing: UNSIMULATED.mount },
  );
  if (!parsed.ok) {
    process.err(`mount: ${parsed.message}\nTry 'mount --help' for more information.\n`);
    return USAGE_ERROR;
  }
  const [first, second] = parsed.options.operands;
  if (first === undefined) return listMounts(process, parsed.options.value('types'));
  const type = parsed.options.value('types') ?? 'auto';
  if (type !== 'auto' && type !== 'ext4') throw new NotSimulated(type);
  for (const option of parsed.options.values('options').join(',').split(','))
    if (!['', 'defaults', 'relatime', 'rw'].includes(option)) throw new NotSimulated(option);
  if (second === undefined) {
    process.err(`mount: ${first}: can't find in /etc/fstab.\n`);
    return USAGE_ERROR;
  }
  return mountDevice(process, first, second);
}

function failMount(process: Process, target: string, reason: string, isFromKernel = true): number {
  process.err(`mount: ${target}: ${reason}.\n`);
  const hint = '       dmesg(1) may have more information after failed mount system call.\n';
  if (isFromKernel) process.err(hint);
  return FAILED;
}

/** Mounts the file system of a disk or partition. */
function mountDevice(process: Process, typed: string, directory: string): number {
  const { ctx, host } = process;
  const directoryStat = statFile(process, directory);
  if (!directoryStat.ok) return failMount(process, directory, 'mount point does not exist', false);
  if (directoryStat.value.kind !== 'directory')
    return failMount(process, directory, 'mount point is not a directory');
  const device = probedNode(process, typed)?.device;
  if (!device) {
    rejectIfPresent(process, typed);
    return failMount(process, directory, `special device ${typed} does not exist`);
  }
  const target = directoryStat.value.path;
  const contents = contentsOf(ctx.world, host, device);
  if (contents?.type === 'vfat') return failMount(process, directory, 'vfat: not simulated yet', false);
  if (contents && contents.type !== 'ext4')
    return failMount(process, directory, `unknown filesystem type '${contents.type}'`);
  if (!contents) {
    const bad = 'wrong fs type, bad option, bad superblock';
    return failMount(
      process,
      directory,
      `${bad} on ${typed}, missing codepage or helper program, or other error`,
    );
  }
  const [mounted] = mountsOf(ctx.world, host).filter(({ source }) => source === device.path);
  if (mounted) return failMount(process, directory, `${typed} already mounted on ${mounted.target}`);
  mountFileSystem(ctx, host, device, target);
  return 0;
}

/** Finds the most recent mount of a directory or device. */
function diskMount({ ctx, host, cwd }: Process, typed: string): DiskMount | undefined {
  const path = normalise(typed, cwd);
  const source = blockDevice(ctx.world, host, path)?.path;
  return diskMounts(ctx.world, host).findLast((each) => each.target === path || each.source === source);
}

/** Unmounts one target. System mounts are always busy, including /etc/pve, which pmxcfs keeps open for the services. */
function umountOne(process: Process, typed: string): boolean {
  const path = typed.replace(/(?<=.)\/+$/, '');
  if (unbind(process.ctx, process.host, path)) return true;
  const own = diskMount(process, typed);
  const isInside = own !== undefined && `${process.cwd}/`.startsWith(`${own.target}/`);
  if (own && !isInside) return unmountFileSystem(process.ctx, process.host, own.target);
  const mount = mountsOf(process.ctx.world, process.host).find((known) => known.target === path);
  if (own ?? mount) process.err(`umount: ${own?.target ?? path}: target is busy.\n`);
  else if (statFile(process, path).ok) process.err(`umount: ${path}: not mounted.\n`);
  else process.err(`umount: ${path}: no mount point specified.\n`);
  return false;
}

function runUmount(process: Process): number {
  const parsed = parseOptions([...declareOptions('-f/--force', '-l/--lazy', '-v/--verbose')], process.args, {
    missing: UNSIMULATED.umount,
  });
  if (!parsed.ok || parsed.options.operands.length === 0) {
    process.err(
      `umount: ${parsed.ok ? 'bad usage' : parsed.message}\nTry 'umount --help' for more information.\n`,
    );
    return USAGE_ERROR;
  }
  return parsed.options.operands.map((target) => umountOne(process, target)).every(Boolean) ? 0 : FAILED;
}

const FINDMNT = ['TARGET', 'SOURCE', 'FSTYPE', 'OPTIONS'].map((name) => ({ name }));

function findmntTable(mounts: readonly Mount[], hasHeadings: boolean): string {
  const rows = mounts.map(({ target, source, type, options }) => ({
    cells: [target, source, type, options],
  }));
  return columnsTable(FINDMNT, rows, { hasHeadings });
}

function runFindmnt(process: Process): number {
  const parsed = parseOptions(
    [...declareOptions('-t/--types=', '-l/--list', '-n/--noheadings')],
    process.args,
    { missing: UNSIMULATED.findmnt },
  );
  if (!parsed.ok) {
    process.err(`findmnt: ${parsed.message}\nTry 'findmnt --help' for more information.\n`);
    return USAGE_ERROR;
  }
  const { options } = parsed;
  const [wanted] = options.operands;
  const type = options.value('types');
  const mounts = mountsOf(process.ctx.world, process.host).filter(
    (mount) =>
      (wanted === undefined || mount.target === wanted || mount.source === wanted) &&
      (type === undefined || mount.type === type),
  );
  if (mounts.length === 0) return 1;
  process.out(findmntTable(mounts, !options.has('noheadings')));
  return 0;
}

const NOT_MOUNTED = 32;

function runMountpoint(process: Process): number {
  const parsed = parseOptions(declareOptions('-q/--quiet'), process.args, {
    missing: UNSIMULATED.mountpoint,
  });
  const [typed] = parsed.ok ? parsed.options.operands : [];
  if (!parsed.ok || typed === undefined) {
    const reason = parsed.ok ? 'bad usage' : parsed.message;
    process.err(`mountpoint: ${reason}\nTry 'mountpoint --help' for more information.\n`);
    return USAGE_ERROR;
  }
  const directoryStat = statFile(process, typed);
  const isMounted =
    directoryStat.ok &&
    mountsOf(process.ctx.world, process.host).some(({ target }) => target === directoryStat.value.path);
  if (parsed.options.has('quiet')) return isMounted ? 0 : NOT_MOUNTED;
  if (directoryStat.ok) process.out(`${typed} is ${isMounted ? '' : 'not '}a mountpoint\n`);
  else process.err(`mountpoint: ${typed}: No such file or directory\n`);
  return isMounted ? 0 : directoryStat.ok ? NOT_MOUNTED : USAGE_ERROR;
}

export const mountpoint: Program = {
  name: 'mountpoint',
  summary: {
    de: 'prüfen, ob ein Verzeichnis ein Einhängepunkt ist',
    en: 'check whether a directory is a mount point',
  },
  run: (process) => syncProgram(() => runMountpoint(process)),
};

export const mount: Program = {
  name: 'mount',
  summary: { de: 'Dateisysteme einhängen und zeigen', en: 'mount and show file systems' },
  run: (process) => syncProgram(() => runMount(process)),
};

export const umount: Program = {
  name: 'umount',
  summary: { de: 'ein Dateisystem aushängen', en: 'unmount a file system' },
  run: (process) => syncProgram(() => runUmount(process)),
};

export const findmnt: Program = {
  name: 'findmnt',
  summary: { de: 'eingehängte Dateisysteme auflisten', en: 'list mounted file systems' },
  run: (process) => syncProgram(() => runFindmnt(process)),
};
