/** Output of the ext4 tools (e2fsprogs 1.47.2). */
import { ext4Space } from '#simulator/os/disks/disk-file-systems.ts';
import { ext4Geometry, superblockBackups } from '#simulator/os/disks/ext4.ts';
import type { FileNode } from '#simulator/os/types.ts';

/** The version and release date that each e2fsprogs tool prints. */
export const E2FSPROGS = '1.47.2 (1-Jan-2025)';
/** The width at which the list of superblock backups wraps. */
const LIST_WIDTH = 72;

function wrappedNumbers(numbers: readonly number[]): string {
  let left = 0;
  return numbers
    .map((number, at) => {
      const need = String(number).length + 2;
      const lead = at > 0 ? ', ' : '';
      const isNewLine = need > left;
      left = (isNewLine ? LIST_WIDTH : left) - need;
      return `${lead}${isNewLine ? '\n\t' : ''}${number}`;
    })
    .join('');
}

/** The summary that mke2fs prints for a new file system, including the superblock backups needed for repair. */
export function newFileSystemText(deviceBytes: number, uuid: string): string {
  const geometry = ext4Geometry(deviceBytes);
  const { blockBytes, blocks, inodes } = geometry;
  const backups = superblockBackups(geometry);
  return [
    `Creating filesystem with ${blocks} ${blockBytes / 1024}k blocks and ${inodes} inodes\n`,
    `Filesystem UUID: ${uuid}\n`,
    ...(backups.length > 0 ? [`Superblock backups stored on blocks: ${wrappedNumbers(backups)}\n`] : []),
  ].join('');
}

/** Reserved inodes. Two of them are files: the root directory and `lost+found`. */
const RESERVED_INODES = 11;
const RESERVED_FILES = 2;
/** Group descriptors per block. */
const DESCRIPTORS = 64;

function amounts(deviceBytes: number, nodes: readonly FileNode[]) {
  const { blockBytes, blocks, inodes } = ext4Geometry(deviceBytes);
  const usedBlocks = blocks - Math.floor(ext4Space(nodes, deviceBytes).freeBytes / blockBytes);
  return {
    files: `${RESERVED_INODES + nodes.length - RESERVED_FILES}/${inodes}`,
    blocks: `${usedBlocks}/${blocks}`,
  };
}

/** Output of `e2fsck` for a cleanly unmounted file system, which it does not check. */
export function fsckCleanText(path: string, deviceBytes: number, nodes: readonly FileNode[]): string {
  const { files, blocks } = amounts(deviceBytes, nodes);
  return `${path}: clean, ${files} files, ${blocks} blocks\n`;
}

/** Output of `e2fsck -f` for a file system without errors. */
export function fsckForcedText(path: string, deviceBytes: number, nodes: readonly FileNode[]): string {
  const { files, blocks } = amounts(deviceBytes, nodes);
  return [
    `e2fsck ${E2FSPROGS}`,
    'Pass 1: Checking inodes, blocks, and sizes',
    'Pass 2: Checking directory structure',
    'Pass 3: Checking directory connectivity',
    'Pass 4: Checking reference counts',
    'Pass 5: Checking group summary information',
    `${path}: ${files} files (0.0% non-contiguous), ${blocks} blocks\n`,
  ].join('\n');
}

/** Output of `resize2fs` when it grows a file system to fill its device. `target` is the mount point, if mounted. */
export function grownFileSystemText(
  device: string,
  { before, after }: { readonly before: number; readonly after: number },
  target?: string,
): string {
  const [old, now] = [ext4Geometry(before), ext4Geometry(after)];
  const size = `${now.blocks} (${now.blockBytes / 1024}k) blocks`;
  const descriptors = [old, now].map(({ groups }) => Math.ceil(groups / DESCRIPTORS));
  return [
    `resize2fs ${E2FSPROGS}`,
    ...(target === undefined
      ? [`Resizing the filesystem on ${device} to ${size}.`]
      : [
          `Filesystem at ${device} is mounted on ${target}; on-line resizing required`,
          `old_desc_blocks = ${descriptors[0]}, new_desc_blocks = ${descriptors[1]}`,
        ]),
    `The filesystem on ${device} is now ${size} long.\n\n`,
  ].join('\n');
}
