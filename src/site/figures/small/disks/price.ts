/** The block of the RAID and checksum figures: one byte that holds the price of an article. */
import { bitOf, flipBit } from '../../../../course/models/storage/block-checksum.ts';

export const WRITTEN = String.fromCharCode(49);
export const FLIPPED = flipBit(WRITTEN, 2);

/** The copies on both disks after the bit has flipped on the first. */
export const DAMAGED_MIRROR = [FLIPPED, WRITTEN] as const;
export const INTACT_MIRROR = [WRITTEN, WRITTEN] as const;

export const priceOf = (content: string): number => content.charCodeAt(0);

export const bitsOf = (content: string) =>
  Array.from({ length: 8 }, (_, bit) => ({
    value: bitOf(content, bit),
    isFlipped: bitOf(content, bit) !== bitOf(WRITTEN, bit),
  }));
