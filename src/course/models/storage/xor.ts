/** Bitwise exclusive or of any number of bytes: the parity of a stripe, or its missing block. */
export function xor(...bytes: readonly number[]): number {
  return bytes.reduce((sum, byte) => sum ^ byte, 0);
}
