/** Opens the output of `dd`. */
import { blockDevice, emitOverwritten } from '#simulator/os/disks/block-devices.ts';
import { byteLength, sliceContent } from '#simulator/os/files/content.ts';
import { join, parentOf } from '#simulator/os/files/paths.ts';
import type { FileResult } from '#simulator/os/types.ts';
import type { PartialWrite } from '#simulator/zfs/dataset/partial-write.ts';
import { type ByteTarget, deviceTarget } from '../../block-devices/write.ts';
import { realPath, resizeFile, statFile, writeFile, writeFileAt } from '../../files.ts';
import type { Process } from '../../types.ts';

/** Opens a regular file, truncated to `truncateTo` bytes if given. Writes to a pool's file vdev are reported to ZFS. */
function fileTarget(process: Process, typed: string, truncateTo: number | undefined): FileResult<ByteTarget> {
  const found = realPath(process, typed);
  if (!found.ok) {
    // Unlike `realPath`, this tells a missing directory from one that only a real host has.
    const status = statFile(process, typed);
    return status.ok ? found : status;
  }
  const path = found.value;
  const isCut = truncateTo !== undefined && statFile(process, path).ok;
  const opened = isCut ? resizeFile(process, path, truncateTo) : writeFile(process, path, '', true);
  // A full pool has shortened the file despite its error, which makes room for the writes.
  if (!opened.ok && !(isCut && opened.errno === 'ENOSPC')) return opened;
  return { ok: true, value: (at, part) => writeAt(process, path, at, part) };
}

function writeAt(process: Process, path: string, at: number, part: string): PartialWrite {
  const { ctx, host } = process;
  const device = blockDevice(ctx.world, host, path);
  if (device && ctx.world.zfs[host]?.labels[device.medium])
    emitOverwritten(ctx, host, device, at, at + byteLength(part));
  const length = byteLength(part);
  for (let bytes = 0; bytes < length;) {
    const written = writeFileAt(process, path, at + bytes, sliceContent(part, bytes));
    if (!written.ok) return { bytes, errno: written.errno };
    if (written.value === 0) return { bytes, errno: 'ENOSPC' };
    bytes += written.value;
  }
  return { bytes: length };
}

/** Opens a device or file. Without `notrunc`, a file is truncated at the seek position. */
export function openTarget(
  process: Process,
  path: string,
  seekBytes: number,
  truncates: boolean,
): FileResult<ByteTarget> {
  if (path === '/dev/null') return { ok: true, value: (_at, part) => ({ bytes: byteLength(part) }) };
  const absolute = path.startsWith('/') ? path : join(process.cwd, path);
  if (parentOf(absolute) === '/dev' && !blockDevice(process.ctx.world, process.host, absolute)) {
    const full = absolute === '/dev/full';
    if (full) return { ok: true, value: () => ({ bytes: 0, errno: 'ENOSPC' }) };
  }
  const device = deviceTarget(process.ctx, process.host, absolute);
  if (device) return { ok: true, value: device };
  return fileTarget(process, path, truncates ? seekBytes : undefined);
}
