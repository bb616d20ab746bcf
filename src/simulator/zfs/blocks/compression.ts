import { roundUp } from '../space/rounding.ts';

/** A block is stored compressed only if that saves at least 1/N of its size (`zio_compress_data()`). */
const MIN_SAVING_DIVISOR = 8;

/**
 * On-disk size of a block that compresses by `ratio`, in bytes rounded up to whole sectors. The block stays
 * uncompressed if the saving is too small (`zio_write_compress()`).
 */
export function compressedBytes(blockBytes: number, ratio: number, sectorBytes: number): number {
  const compressed = Math.ceil(blockBytes / ratio);
  if (compressed > blockBytes - Math.floor(blockBytes / MIN_SAVING_DIVISOR)) return blockBytes;
  return Math.min(blockBytes, roundUp(compressed, sectorBytes));
}
