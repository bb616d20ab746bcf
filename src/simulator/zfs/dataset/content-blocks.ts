/** Estimates the compressed size of blocks from their content. */
import { type Piece, piecesOf, sliceContent } from '../../os/files/content.ts';
import { type AllocationUnit, roundUpToUnit } from '../space/allocation-unit.ts';
import type { Range } from '../vdev/types.ts';

/** Blocks [from, to) of equal size. `storedBytes` is the size of each after compression, or 0 for a hole. */
export interface StoredBlocks extends Range {
  readonly storedBytes: number;
}

/** Compressed content up to this size is embedded in the block pointer (`BPE_PAYLOAD_SIZE`). */
export const EMBEDDED_BYTES = 112;
/** A block is stored compressed only when an eighth is saved. */
const MIN_SAVING_DIVISOR = 8;
/** Compression ratio for repeated text, by algorithm, before the fixed overhead. Measured on recorded files. */
const REPEATED: Readonly<Record<string, number>> = { lz4: 250, zstd: 4000, gzip: 160, lzjb: 30 };
/** Ordinary text compresses to this share of its size. */
const TEXT_SHARE = 0.6;
const OVERHEAD_BYTES = 60;

function family(compression: string): string {
  const base = compression.split('-')[0] ?? 'lz4';
  return base === 'on' ? 'lz4' : base;
}

/** Compressed size of a piece of content. zle compresses only runs of zeros. */
function compressedSize(piece: Piece, compression: string): number {
  if (piece.kind === 'zero') return Math.ceil(piece.bytes / 64);
  if (compression === 'zle') return piece.bytes;
  if (piece.kind === 'repeated')
    return OVERHEAD_BYTES + Math.ceil(piece.bytes / (REPEATED[compression] ?? 100));
  if (piece.kind === 'text')
    return Math.min(piece.bytes, OVERHEAD_BYTES / 4 + Math.ceil(piece.bytes * TEXT_SHARE));
  return piece.bytes;
}

/** The settings that determine a block's stored size. */
export interface StorageSettings {
  readonly compression: string;
  readonly allocationUnit: AllocationUnit;
  readonly isEncrypted: boolean;
}

/** Size on disk of one block with this content. */
function storedSize(
  content: string,
  blockBytes: number,
  { compression, allocationUnit, isEncrypted }: StorageSettings,
): number {
  if (compression === 'off') return blockBytes;
  const pieces = piecesOf(content);
  if (pieces.every(({ kind }) => kind === 'zero')) return 0;
  const kind = family(compression);
  const padding = blockBytes - pieces.reduce((sum, { bytes }) => sum + bytes, 0);
  const left = pieces.reduce((sum, piece) => sum + compressedSize(piece, kind), Math.ceil(padding / 64));
  if (left <= EMBEDDED_BYTES && !isEncrypted) return left;
  const rounded = roundUpToUnit(left, allocationUnit);
  return rounded > blockBytes - Math.floor(blockBytes / MIN_SAVING_DIVISOR) ? blockBytes : rounded;
}

/** The blocks entirely within one piece. They compress equally, so only the first needs measuring. */
function wholeBlocks(at: number, piece: Piece, blockBytes: number): Range {
  return { from: Math.ceil(at / blockBytes), to: Math.floor((at + piece.bytes) / blockBytes) };
}

/** Stored sizes of blocks [from, to), with equal blocks grouped. */
export function storedBlocks(
  content: string,
  { from, to }: Range,
  blockBytes: number,
  settings: StorageSettings,
): StoredBlocks[] {
  const part = sliceContent(content, from * blockBytes, to * blockBytes);
  const blocks: StoredBlocks[] = [];
  let at = from * blockBytes;
  let next = from;
  const single = (upTo: number) => {
    for (; next < upTo; next++) {
      const own = sliceContent(content, next * blockBytes, (next + 1) * blockBytes);
      blocks.push({ from: next, to: next + 1, storedBytes: storedSize(own, blockBytes, settings) });
    }
  };
  for (const piece of piecesOf(part)) {
    const whole = wholeBlocks(at, piece, blockBytes);
    if (whole.to > whole.from) {
      single(whole.from);
      const first = sliceContent(content, whole.from * blockBytes, (whole.from + 1) * blockBytes);
      blocks.push({ ...whole, storedBytes: storedSize(first, blockBytes, settings) });
      next = whole.to;
    }
    at += piece.bytes;
  }
  single(Math.min(to, Math.ceil(at / blockBytes)));
  if (next < to)
    blocks.push({ from: next, to, storedBytes: settings.compression === 'off' ? blockBytes : 0 });
  return blocks;
}
