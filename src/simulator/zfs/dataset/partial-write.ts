/** Writing as much as fits: ZFS admits a write block by block. */
import type { Errno } from '../../os/types.ts';

export interface PartialWrite {
  readonly bytes: number;
  /** The error that stopped the write. */
  readonly errno?: Errno;
}

/**
 * Writes bytes [0, length) in the largest parts that fit, down to one block. `write` writes a whole part or returns
 * an error.
 */
export function writeUntilFull(
  length: number,
  blockBytes: number,
  write: (from: number, to: number) => Errno | undefined,
): PartialWrite {
  let part = length;
  for (let at = 0; at < length;) {
    const to = Math.min(length, at + part);
    const errno = write(at, to);
    if (errno === undefined) at = to;
    else if (part <= blockBytes) return { bytes: at, errno };
    else part = Math.max(blockBytes, Math.floor((to - at) / 2 / blockBytes) * blockBytes);
  }
  return { bytes: length };
}
