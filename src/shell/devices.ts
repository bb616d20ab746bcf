/** `/dev` and `/proc`: files whose content is generated when they are read. */

import { throwNotLoaded } from '#simulator/kernel/missing-code.ts';
import { byteLength, randomContent, zeroContent } from '#simulator/os/files/content.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import type { DeviceNumber, FileResult, FileStat, FileSystem } from '#simulator/os/types.ts';
import { zfsOf } from '#simulator/zfs/pool-state.ts';
import { blockNodes, flattenBlockNodes } from './block-devices/nodes.ts';
import { deviceSource } from './block-devices/read.ts';
import { deviceTarget } from './block-devices/write.ts';
import type { ProcReports } from './proc-reports.ts';
import type { ShellContext } from './types.ts';

/** Size used for endless devices: 32 TiB, more than any simulated disk holds. */
const ENDLESS_BYTES = 2 ** 45;

type Content = (ctx: ShellContext, host: string) => string;

const SEED_MAX = 0x7fffffff;

/** The content of /dev/random and /dev/urandom, which differs each time the device is opened. */
const randomBytes: Content = (ctx, host) =>
  randomContent(ctx.randomInt(`device.urandom.${host}`, 0, SEED_MAX), 0, ENDLESS_BYTES);

const zeros: Content = () => zeroContent(ENDLESS_BYTES);

const DEVICES: Readonly<Record<string, Content>> = {
  '/dev/null': () => '',
  '/dev/tty': () => '',
  '/dev/stdin': () => '',
  '/dev/stdout': () => '',
  '/dev/stderr': () => '',
  '/dev/zero': zeros,
  '/dev/full': zeros,
  '/dev/random': randomBytes,
  '/dev/urandom': randomBytes,
};

function uptimeText(ctx: ShellContext, host: string): string {
  const seconds = (ctx.nowMs - (ctx.world.os[host]?.upSinceMs ?? ctx.nowMs)) / 1000;
  return `${seconds.toFixed(2)} ${(seconds * 3.9).toFixed(2)}\n`;
}

let reports: ProcReports | undefined;

/** Registers the lazily loaded generators of /proc/meminfo and similar files. */
export function provideProcReports(loaded: ProcReports): void {
  reports = loaded;
}

const loadReports = async () => provideProcReports((await import('./proc-reports.ts')).procReports);

/**
 * Returns the content generator for a report in /proc. Few sessions read these files, so their code is downloaded on
 * first use.
 */
const report =
  (name: keyof ProcReports): Content =>
  (ctx, host) =>
    reports ? reports[name](ctx, host) : throwNotLoaded('reports in /proc', loadReports);

const ARC_STATISTICS = '/proc/spl/kstat/zfs/arcstats';

const PROC_FILES: Readonly<Record<string, Content>> = {
  '/proc/uptime': uptimeText,
  '/proc/loadavg': () => '0.08 0.03 0.01 1/412 1984\n',
  '/proc/sys/kernel/hostname': (ctx, host) => `${ctx.world.os[host]?.hostname ?? host}\n`,
  '/proc/partitions': report('partitions'),
  '/proc/swaps': report('swaps'),
  '/proc/meminfo': report('meminfo'),
  '/proc/cpuinfo': report('cpuinfo'),
  [ARC_STATISTICS]: report('arcstats'),
  '/proc/version': (ctx, host) => {
    const kernel = kernelReleaseOf(ctx.world.os[host]);
    return `Linux version ${kernel.release} (${kernel.builder}) ${kernel.version}\n`;
  },
};

const FILES: Readonly<Record<string, Content>> = { ...DEVICES, ...PROC_FILES };

/** Checks whether the path is a device that never reaches end of file, such as /dev/zero. */
export function isEndless(path: string): boolean {
  return ['/dev/zero', '/dev/full', '/dev/random', '/dev/urandom'].includes(path);
}

/** A link's target as udev writes it, relative to the link's directory. */
function linkTarget(link: string, path: string): string {
  return `${'../'.repeat(link.split('/').length - 3)}${path.slice('/dev/'.length)}`;
}

/** An entry in /dev or /proc. */
interface Entry {
  /** The link target, if the entry is a symlink. */
  readonly target?: string;
  readonly device?: DeviceNumber;
}

/** Major and minor numbers of character devices. All terminals share `TERMINAL`. */
const CHARACTER: Readonly<Record<string, readonly [number, number]>> = {
  '/dev/null': [1, 3],
  '/dev/zero': [1, 5],
  '/dev/full': [1, 7],
  '/dev/random': [1, 8],
  '/dev/urandom': [1, 9],
};
const TERMINAL = [5, 0] as const;

function characterDevice(path: string): Entry {
  const [major, minor] = CHARACTER[path] ?? TERMINAL;
  return path.startsWith('/dev/') ? { device: { kind: 'character', major, minor } } : {};
}

function generatedEntries(ctx: ShellContext, host: string): Map<string, Entry> {
  const files = Object.keys(FILES).filter((path) => path !== ARC_STATISTICS || zfsOf(ctx.world, host));
  return new Map(files.map((path) => [path, characterDevice(path)]));
}

/** The generated files, plus the host's disks, partitions and volumes with their symlinks. */
function allEntries(ctx: ShellContext, host: string): ReadonlyMap<string, Entry> {
  const entries = generatedEntries(ctx, host);
  for (const { path, major, minor, links } of flattenBlockNodes(blockNodes(ctx.world, host))) {
    entries.set(path, { device: { kind: 'block', major, minor } });
    for (const link of links) entries.set(link, { target: linkTarget(link, path) });
  }
  return entries;
}

/** Fails with EPERM, because users cannot create, change or remove entries. */
function refuse(): FileResult<void> {
  return { ok: false, errno: 'EPERM' };
}

function modeOf(path: string, { device, target }: Entry, isDirectory: boolean): number {
  if (isDirectory) return 0o755;
  if (target !== undefined) return 0o777;
  if (device?.kind === 'block') return 0o660;
  return path.startsWith('/dev/') ? 0o666 : 0o444;
}

function statusOf(ctx: ShellContext, host: string, path: string): FileStat | undefined {
  // Listing the disks is slow, and every path to a device leads through `/dev`.
  const mayBeDisk = path.startsWith('/dev/') && !Object.hasOwn(DEVICES, path);
  const entries = mayBeDisk ? allEntries(ctx, host) : generatedEntries(ctx, host);
  const isDirectory = [...entries.keys()].some((other) => other.startsWith(`${path}/`));
  const entry = entries.get(path);
  if (!isDirectory && entry === undefined) return undefined;
  const { target, device } = entry ?? {};
  return {
    kind: isDirectory ? 'directory' : target === undefined ? 'file' : 'symlink',
    content: target ?? '',
    mode: modeOf(path, entry ?? {}, isDirectory),
    owner: 'root',
    group: device?.kind === 'block' ? 'disk' : 'root',
    modifiedAtMs: ctx.world.os[host]?.upSinceMs ?? 0,
    path,
    sizeBytes: target?.length ?? 0,
    inode: path.length,
    links: 1,
    ...(device ? { device } : {}),
  };
}

/** `/dev` and `/proc` as a file system. */
export const deviceFileSystem: FileSystem<ShellContext> = {
  stat(ctx, host, path) {
    const value = statusOf(ctx, host, path);
    return value ? { ok: true, value } : { ok: false, errno: 'ENOENT' };
  },
  list(ctx, host, path) {
    const prefix = `${path}/`;
    const below = [...allEntries(ctx, host).keys()].filter((other) => other.startsWith(prefix));
    if (below.length === 0) return { ok: false, errno: statusOf(ctx, host, path) ? 'ENOTDIR' : 'ENOENT' };
    const names = new Set(below.map((other) => other.slice(prefix.length).split('/')[0] ?? ''));
    return { ok: true, value: [...names].sort() };
  },
  read(ctx, host, path) {
    const status = statusOf(ctx, host, path);
    if (!status) return { ok: false, errno: 'ENOENT' };
    if (status.kind === 'directory') return { ok: false, errno: 'EISDIR' };
    const device = deviceSource(ctx, host, path);
    return device ? device(0, Number.POSITIVE_INFINITY) : { ok: true, value: FILES[path]?.(ctx, host) ?? '' };
  },
  write(ctx, host, path, text) {
    if (path === '/dev/full' && text !== '') return { ok: false, errno: 'ENOSPC' };
    const status = statusOf(ctx, host, path);
    if (!status) return { ok: false, errno: 'EACCES' };
    if (status.kind === 'directory') return { ok: false, errno: 'EISDIR' };
    if (Object.hasOwn(PROC_FILES, path)) return { ok: false, errno: 'ENOTSIM' };
    const errno = text === '' ? undefined : deviceTarget(ctx, host, path)?.(0, text).errno;
    return errno ? { ok: false, errno } : { ok: true, value: undefined };
  },
  writeAt(ctx, host, path, at, part) {
    const written = deviceTarget(ctx, host, path)?.(at, part);
    if (written) {
      const { bytes, errno } = written;
      return errno && bytes === 0 ? { ok: false, errno } : { ok: true, value: bytes };
    }
    const taken = deviceFileSystem.write(ctx, host, path, part, true);
    return taken.ok ? { ok: true, value: byteLength(part) } : taken;
  },
  resize: () => ({ ok: false, errno: 'EINVAL' }),
  makeDirectory: refuse,
  remove: refuse,
  rename: refuse,
  setTimes: (ctx, host, path) =>
    statusOf(ctx, host, path) ? { ok: true, value: undefined } : { ok: false, errno: 'EACCES' },
  chmod: refuse,
  symlink: refuse,
};
