/**
 * Resource limits for file operations, which keep a command from freezing the page. Each check throws `LimitExceeded`
 * on failure.
 */
import { isBulk, piecesOf } from '#simulator/os/files/content.ts';
import { fileCount } from '#simulator/os/files/directory-index.ts';
import { localFileSystem } from '#simulator/os/files/filesystem.ts';
import type { FileSystem } from '#simulator/os/types.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { clusterFileSystem } from '#simulator/pmxcfs/filesystem.ts';
import { locateFile } from '#simulator/zfs/dataset/file-location.ts';
import { zfsFileSystem } from '#simulator/zfs/dataset/file-system.ts';
import { COST, chargeWork, checkTextLength, countStoredText, LimitExceeded } from './limits.ts';
import type { ShellContext } from './types.ts';

const FILES_MAX = 12_000;
const DEPTH_MAX = 100;
const IMAGE_CAUSE = 'too many files or too much text in a disk image for one command';
const FRAGMENTS_MAX = 10_000;

interface Host {
  readonly ctx: ShellContext;
  readonly host: string;
}

type Files = FileSystem<ShellContext>;

/** Charges the cost of accessing a disk image to the work budget. Call it before any file operation. */
export function chargeFileAccess({ ctx, host }: Host, files: Files): void {
  const size = files.imageSize?.(ctx, host);
  if (size) chargeWork(size.files * COST.imageFile, IMAGE_CAUSE);
}

/**
 * Enforces the limits on directory depth and file count, and charges the cost of the change. Call it before creating,
 * changing or removing `path`.
 */
export function checkChangeLimits({ ctx, host }: Host, files: Files, path: string): void {
  if (path.split('/').length - 1 > DEPTH_MAX)
    throw new LimitExceeded(`more than ${DEPTH_MAX} nested directories`);
  if (files === clusterFileSystem) {
    const count = Object.keys(runningPmxcfs(ctx.world, host)?.pmxcfs.database.entries ?? {}).length;
    chargeWork(count * COST.clusterFile, 'too many files in /etc/pve for one command');
  }
  chargeWork((files.imageSize?.(ctx, host).characters ?? 0) * COST.imageCharacter, IMAGE_CAUSE);
  if (files === zfsFileSystem) {
    const count = Object.keys(locateFile(ctx, host, path)?.tree.objects ?? {}).length;
    chargeWork(count * COST.datasetFile, 'too many files in a ZFS dataset for one command');
  }
  const local = files === localFileSystem ? ctx.world.os[host]?.files : undefined;
  if (local && !local[path] && fileCount(local) >= FILES_MAX) {
    throw new LimitExceeded(`more than ${FILES_MAX} files on one host`);
  }
}

/**
 * Enforces the limits on file size and stored text before `text` is written. `keepsContent` is true if the text is
 * added to the file's existing content.
 */
export function checkWriteLimits(
  { ctx, host }: Host,
  files: Files,
  path: string,
  text: string,
  keepsContent: boolean,
): void {
  if (text === '' || path === '/dev/null') return;
  const old = keepsContent ? files.stat(ctx, host, path, true) : undefined;
  const content = old?.ok ? old.value.content : '';
  checkTextLength(content.length + text.length);
  chargeWork(text.length * COST.writtenCharacter);
  if (isBulk(text) && piecesOf(content).length + piecesOf(text).length > FRAGMENTS_MAX) {
    throw new LimitExceeded(`more than ${FRAGMENTS_MAX} fragments of binary data in one file`);
  }
  countStoredText(ctx.world.shell, text);
}
