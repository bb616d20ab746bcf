/** Opens the input of `dd`. */
import { byteLength, randomContent, sliceContent, zeroContent } from '#simulator/os/files/content.ts';
import type { FileResult } from '#simulator/os/types.ts';
import { type ByteSource, deviceSource, sizedSource } from '../../block-devices/read.ts';
import { readFile } from '../../files.ts';
import type { Process } from '../../types.ts';

const ZEROS = ['/dev/zero', '/dev/full'];
const RANDOM = ['/dev/urandom', '/dev/random'];

/** Opens a device or file for reading. `seed` determines the bytes that this run reads from /dev/urandom. */
export function openSource(process: Process, path: string, seed: number): FileResult<ByteSource> {
  const endless = Number.POSITIVE_INFINITY;
  if (ZEROS.includes(path))
    return { ok: true, value: sizedSource(endless, (from, to) => zeroContent(to - from)) };
  if (RANDOM.includes(path)) {
    return { ok: true, value: sizedSource(endless, (from, to) => randomContent(seed, from, to - from)) };
  }
  const device = deviceSource(process.ctx, process.host, path);
  if (device) return { ok: true, value: device };
  const content = readFile(process, path);
  if (!content.ok) return content;
  const text = content.value;
  return { ok: true, value: sizedSource(byteLength(text), (from, to) => sliceContent(text, from, to)) };
}
