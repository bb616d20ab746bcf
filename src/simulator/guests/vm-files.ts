/**
 * The files inside a VM, as its guest agent sees them: a fixed installation plus later changes. The changes are
 * stored on the VM's disk, so they follow it into snapshots, clones and backups and to other nodes.
 */

import { memoize } from '../kernel/memoize.ts';
import type { Context } from '../kernel/types.ts';
import { filesInImage } from '../os/disks/image-file-system.ts';
import { type ImageTree, imageOf, newImageTree, treeOfImage } from '../os/disks/image-files.ts';
import { byteLength, piecesOf, randomContent, recordContent, sliceContent } from '../os/files/content.ts';
import { freshTree } from '../os/files/fresh-tree.ts';
import { DATA_BYTES, HEARTBEAT_BYTES, HEARTBEAT_FILE } from '../os/guest-workload.ts';
import { trixie } from '../os/pve-releases.ts';
import { shadowLine } from '../os/shadow.ts';
import { guidOf } from '../os/stable-ids.ts';
import type { FileNode, FileSystem } from '../os/types.ts';
import { findGuestDisk } from '../storage/volumes.ts';
import { guestConfig } from './config.ts';
import { systemVolume } from './disks.ts';
import type { GuestsWorld, Vmid } from './types.ts';
import { SYSTEM_BYTES } from './written-data.ts';

type Files = Readonly<Record<string, FileNode>>;

/** The differences from a fresh installation. */
interface Changes {
  /** The changed files by path; null for a deleted one. */
  readonly files: Readonly<Record<string, FileNode | null>>;
  /** The total number of bytes written for these changes. */
  readonly writtenBytes: number;
}

/**
 * The disk offset of the change record, after the operating system. The space behind it is a ring buffer for file
 * data.
 */
const CHANGES_AT = HEARTBEAT_BYTES + DATA_BYTES + SYSTEM_BYTES.other;
const CHANGES_BYTES = 2 ** 16;
/** The largest share of a small disk that the operating system may occupy. */
const SYSTEM_SHARE_MAX = 0.9;
/**
 * Figures for `imageSize`, which estimates the cost of an access. The image is rebuilt every time, so its length in
 * characters is converted to an equivalent number of files.
 */
const [INSTALLED_CHARACTERS, CHARACTERS_PER_FILE] = [12_000, 16] as const;
const NONE: Changes = { files: {}, writtenBytes: 0 };

function isChanges(value: unknown): value is Changes {
  return typeof value === 'object' && value !== null && 'files' in value && 'writtenBytes' in value;
}

function changesOn(content: string): Changes {
  const [first] = piecesOf(sliceContent(content, CHANGES_AT, CHANGES_AT + CHANGES_BYTES));
  if (first?.kind !== 'record' || first.from !== 0 || first.bytes !== first.total) return NONE;
  const value: unknown = JSON.parse(first.json);
  return isChanges(value) ? value : NONE;
}

function file(content: string, mode = 0o644): FileNode {
  return { kind: 'file', content, mode, owner: 'root', group: 'root', modifiedAtMs: 0 };
}

/** The files of a minimal Debian. One placeholder file accounts for the size of its packages. */
function installedFiles(world: GuestsWorld, host: string, vmid: Vmid, sizeBytes: number): Files {
  const hostname = guestConfig(world, host, 'qemu', vmid)?.name ?? `vm${vmid}`;
  const fresh = freshTree({ role: 'witness', nics: [] }, { hostname, timezone: 'Etc/UTC' }, trixie);
  const packages = Math.min(CHANGES_AT + CHANGES_BYTES, Math.floor(sizeBytes * SYSTEM_SHARE_MAX));
  return {
    ...fresh,
    '/etc/machine-id': file(`${guidOf(`vm ${vmid}`).replaceAll('-', '').toLowerCase()}\n`, 0o444),
    '/etc/shadow': {
      ...file(shadowLine('root', undefined, world.kernel.startEpochMs), 0o640),
      group: 'shadow',
    },
    '/usr/lib/.packages': file(randomContent(Number(vmid), 0, packages)),
  };
}

function isSame(a: FileNode | undefined, b: FileNode | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && JSON.stringify(a) === JSON.stringify(b));
}

function difference(before: Files, after: Files): Changes['files'] {
  const paths = [...new Set([...Object.keys(before), ...Object.keys(after)])];
  const changed = paths.filter((path) => !isSame(before[path], after[path]));
  return Object.fromEntries(changed.map((path) => [path, after[path] ?? null]));
}

function bytesIn(files: Changes['files']): number {
  return Object.values(files).reduce((sum, node) => sum + (node ? byteLength(node.content) : 0), 0);
}

function diskOfVm(world: GuestsWorld, host: string, vmid: Vmid) {
  const volume = systemVolume(world, host, guestConfig(world, host, 'qemu', vmid) ?? {});
  const found = volume && findGuestDisk(world, host, volume.id);
  const content = found?.ok && found.value.plugin.content(world, host, found.value.volume);
  return found?.ok && typeof content === 'string' ? { ...found.value, content } : undefined;
}

/** The file tree of a VM; undefined if this host cannot access its disk. */
export function vmTree(world: GuestsWorld, host: string, vmid: Vmid): ImageTree | undefined {
  const disk = diskOfVm(world, host, vmid);
  if (!disk) return undefined;
  const all = {
    ...installedFiles(world, host, vmid, disk.volume.sizeBytes),
    [`/${HEARTBEAT_FILE}`]: file(
      sliceContent(disk.content, 0, HEARTBEAT_BYTES).match(/^(?:\d+\n)+/)?.[0] ?? '',
    ),
    ...changesOn(disk.content).files,
  };
  const files = Object.entries(all).filter((entry): entry is [string, FileNode] => entry[1] !== null);
  return newImageTree(guidOf(`vm ${vmid}`).toLowerCase(), Object.fromEntries(files), 0);
}

/** Writes the changed files to the VM's disk. Returns false if they do not fit. */
function writeTree(ctx: Context<GuestsWorld>, host: string, vmid: Vmid, after: Files): boolean {
  const disk = diskOfVm(ctx.world, host, vmid);
  const base = vmTree(ctx.world, host, vmid)?.files;
  if (!disk || !base) return false;
  const before = changesOn(disk.content);
  const files = { ...before.files, ...difference(base, after) };
  const grownBytes = Math.max(0, bytesIn(files) - bytesIn(before.files));
  const capacityBytes = disk.volume.sizeBytes - CHANGES_AT - CHANGES_BYTES;
  if (grownBytes > capacityBytes) return false;
  const { plugin, volume } = disk;
  const position = before.writtenBytes % Math.max(1, capacityBytes - grownBytes);
  const data = randomContent(Number(vmid), before.writtenBytes, grownBytes);
  const record = recordContent(
    JSON.stringify({ files, writtenBytes: before.writtenBytes + grownBytes }),
    CHANGES_BYTES,
  );
  return (
    plugin.write(ctx, host, volume, CHANGES_AT, record) &&
    (grownBytes === 0 || plugin.write(ctx, host, volume, CHANGES_AT + CHANGES_BYTES + position, data))
  );
}

/** The files of a running VM as a file system of their own. */
export const vmFileSystem = memoize(
  (vmid): FileSystem<Context<GuestsWorld>> => ({
    ...filesInImage<GuestsWorld>({
      read(ctx, host) {
        const disk = diskOfVm(ctx.world, host, vmid);
        if (disk) disk.plugin.catchUp(ctx, host, disk.volume);
        const tree = vmTree(ctx.world, host, vmid);
        return disk && tree && imageOf(tree, disk.volume.sizeBytes);
      },
      write(ctx, host, content) {
        const tree = treeOfImage(content);
        return tree !== undefined && writeTree(ctx, host, vmid, tree.files);
      },
    }),
    imageSize({ world }, host) {
      const characters = INSTALLED_CHARACTERS + (diskOfVm(world, host, vmid)?.content.length ?? 0);
      return { files: Math.ceil(characters / CHARACTERS_PER_FILE), characters };
    },
  }),
);
