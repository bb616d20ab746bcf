/** The disk sizes that shops sell. */
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { diskCatalogue, diskSizeRange } from '../pool-setup/design.ts';

const HARD_DISK_TB = [1, 2, 3, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22, 24, 26, 28, 30];
const SSD_TB = [
  0.24, 0.25, 0.48, 0.5, 0.8, 0.96, 1.6, 1.92, 3.2, 3.84, 6.4, 7.68, 15.36, 30.72, 61.44, 122.88,
];

/** Rarer and older sizes, which a pool may have, but which the tool does not propose as the next larger one. */
const OTHER_TB = [
  0.016, 0.032, 0.064, 0.08, 0.1, 0.12, 0.128, 0.16, 0.2, 0.256, 0.3, 0.32, 0.4, 0.512, 0.6, 0.75, 0.9, 1.024,
  1.2, 1.5, 1.8, 2.048, 2.4, 4.096, 5, 12.8, 32, 36,
];

const isSameSize = (a: number, b: number): boolean => !isLarger(a, b) && !isLarger(b, a);

/** In bytes, in ascending order. A catalogue disk has its exact size, as in the capacity calculator. */
export const COMMON_SIZES: readonly number[] = [...HARD_DISK_TB, ...SSD_TB]
  .map((terabytes) => Math.round(terabytes * 1e12))
  .map((bytes) => Object.values(diskCatalogue).find((exact) => isSameSize(exact, bytes)) ?? bytes)
  .sort((a, b) => a - b);

/** All sizes that are or were sold, in bytes and in ascending order. */
export const SOLD_SIZES: readonly number[] = [
  ...COMMON_SIZES,
  ...OTHER_TB.map((terabytes) => Math.round(terabytes * 1e12)),
].sort((a, b) => a - b);

/** The smallest size on sale that can stand in for a disk or partition of this size. */
export function sizeToBuy(bytes: number): number {
  const sold = SOLD_SIZES.find((size) => !isLarger(bytes, size)) ?? bytes;
  return isSameSize(sold, bytes) ? bytes : sold;
}

/** The common sizes, with this one among them. */
export const sizesAround = (bytes: number): number[] =>
  [bytes, ...COMMON_SIZES.filter((size) => !isSameSize(size, bytes))].sort((a, b) => a - b);

/** The size to propose in place of this one: the largest up to twice as much. A hard disk stays a hard disk if it can. */
export function largerSize(bytes: number): number {
  const isHardDisk = (size: number): boolean => HARD_DISK_TB.some((one) => isSameSize(one * 1e12, size));
  const larger = COMMON_SIZES.filter((size) => size > 1.05 * bytes);
  const upToDouble = larger.filter((size) => !isLarger(size, 2 * bytes));
  const alike = upToDouble.findLast((size) => isHardDisk(size) === isHardDisk(bytes));
  return alike ?? upToDouble.at(-1) ?? larger[0] ?? Math.min(2 * bytes, diskSizeRange.maximum);
}
