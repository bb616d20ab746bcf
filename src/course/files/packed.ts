/** Compresses the text of a file into one field of a link, and unpacks it. */
import { Gunzip, gzipSync, strFromU8, strToU8 } from 'fflate';
import { fromBase64Url, toBase64Url } from './base64-url.ts';
import type { FileProblem } from './problem.ts';

/** The longest link that is safe to share. Mail and chat programs may cut longer ones. */
export const SAFE_LINK_LENGTH = 2000;

/** The chunk size for decompression, small enough that one chunk cannot expand to more than about a megabyte. */
const PIECE_BYTES = 1000;
const TRAILER_BYTES = 8;

export function packFile(text: string): string {
  return toBase64Url(gzipSync(strToU8(text), { level: 9, mtime: 0 }));
}

function unpack(bytes: Uint8Array, bytesMax: number): Uint8Array | undefined {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Gunzip((piece) => {
    pieces.push(piece);
    size += piece.length;
  });
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    stream.push(bytes.subarray(at, at + PIECE_BYTES), at + PIECE_BYTES >= bytes.length);
    if (size > bytesMax) return undefined;
  }
  const whole = new Uint8Array(size);
  pieces.reduce((at, piece) => {
    whole.set(piece, at);
    return at + piece.length;
  }, 0);
  return whole;
}

/** Verifies the checksum and length in the gzip trailer, which the compression library does not check. */
function isIntact(packed: Uint8Array, whole: Uint8Array): boolean {
  const trailer = (bytes: Uint8Array) => bytes.subarray(-TRAILER_BYTES).join();
  return trailer(packed) === trailer(gzipSync(whole, { level: 0 }));
}

export function unpackFile(field: string, bytesMax: number): { readonly text: string } | FileProblem {
  if (field.length > bytesMax) return { problem: 'too-large', bytesMax };
  try {
    const packed = fromBase64Url(field.replace(/\s/g, ''));
    const whole = unpack(packed, bytesMax);
    if (!whole) return { problem: 'too-large', bytesMax };
    return isIntact(packed, whole) ? { text: strFromU8(whole) } : { problem: 'damaged-link' };
  } catch {
    return { problem: 'damaged-link' };
  }
}
