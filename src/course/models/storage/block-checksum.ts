/** Computes real Fletcher-4 checksums for the small sample blocks in the interactive storage figures. */

const BLOCK_BYTES = 4096;
/** The largest prime with four digits. */
const SHORT_MODULUS = 9973n;

/** ZFS's default checksum: four running 64-bit sums over little-endian 32-bit words. */
export function fletcher4(bytes: Uint8Array): readonly bigint[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let [a, b, c, d] = [0n, 0n, 0n, 0n];
  for (let at = 0; at + 4 <= bytes.length; at += 4) {
    a += BigInt(view.getUint32(at, true));
    b += a;
    c += b;
    d += c;
  }
  return [a, b, c, d].map((sum) => BigInt.asUintN(64, sum));
}

const cache = new Map<string, bigint>();

/** The checksum of a 4 KiB block that starts with `content` (one byte per character) and is zero after it. */
export function blockChecksum(content: string): bigint {
  const cached = cache.get(content);
  if (cached !== undefined) return cached;
  const block = new Uint8Array(BLOCK_BYTES);
  block.set([...content].map((character) => character.charCodeAt(0)));
  const checksum = fletcher4(block).reduce((all, sum) => (all << 64n) | sum, 0n);
  cache.set(content, checksum);
  return checksum;
}

/** Shortens a block's checksum to four digits for display. Comparisons use all 256 bits. */
export const shortChecksum = (content: string): string =>
  `#${String(blockChecksum(content) % SHORT_MODULUS).padStart(4, '0')}`;

/** Returns one bit of the content. Bit 0 is the most significant bit of the first byte. */
export const bitOf = (content: string, bit: number): number =>
  (content.charCodeAt(bit >> 3) >> (7 - (bit & 7))) & 1;

export function flipBit(content: string, bit: number): string {
  const at = bit >> 3;
  const byte = content.charCodeAt(at) ^ (0x80 >> (bit & 7));
  return content.slice(0, at) + String.fromCharCode(byte) + content.slice(at + 1);
}
