/** The example of lesson 4.2: one byte of each disk of a RAID-5, before and after a torn update. */

/** Bitwise exclusive or of any number of bytes: the parity of a stripe, or its missing block. */
export function xor(...bytes: readonly number[]): number {
  return bytes.reduce((sum, byte) => sum ^ byte, 0);
}

/** The stripe as it was written: three data bytes and their parity. */
const [d1, d2, d3] = [0xb2, 0x5c, 0x0f];
const p = xor(d1, d2, d3);
/** The update of the first block. */
const d1New = 0x3a;
const pNew = xor(p, d1, d1New);

export interface Stripe {
  readonly data: readonly [number, number, number];
  readonly parity: number;
}

export const stripeBefore: Stripe = { data: [d1, d2, d3], parity: p };
export const stripeUpdated: Stripe = { data: [d1New, d2, d3], parity: pNew };
/** The stripe if power fails after the data is written and before the parity. */
export const stripeTorn: Stripe = { data: [d1New, d2, d3], parity: p };
/** The stripe if power fails after the parity is written and before the data. */
export const stripeTornOtherWay: Stripe = { data: [d1, d2, d3], parity: pNew };

/** Reconstructs the data block of a failed disk. `lost` is its 0-based index. */
export function reconstructBlock({ data, parity }: Stripe, lost: number): number {
  return xor(parity, ...data.filter((_, at) => at !== lost));
}

/** Returns the bits in which parity and data disagree; 0 for a consistent stripe. */
export function mismatch({ data, parity }: Stripe): number {
  return xor(parity, ...data);
}

/** The stripe after the data disk `lost` has been replaced and rebuilt. */
export function rebuildStripe(stripe: Stripe, lost: number): Stripe {
  const [first, second, third] = stripe.data;
  const at = (index: number, byte: number) => (index === lost ? reconstructBlock(stripe, lost) : byte);
  return { ...stripe, data: [at(0, first), at(1, second), at(2, third)] };
}
