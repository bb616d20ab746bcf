/** Size and ashift rules for the devices of a pool. */
import { exponentOf } from '../space/rounding.ts';
import type { Pool } from '../types.ts';

/** A current or prospective member of a pool. */
export interface MemberDevice {
  /** The path to open: partition 1 of a whole disk, or the given partition or file. */
  readonly path: string;
  readonly isWholeDisk: boolean;
  /** Size of the device at `path`. */
  readonly sizeBytes: number;
  readonly logicalSectorBytes: number;
  readonly physicalSectorBytes: number;
  /** Whether the device is already in use, for example by an imported pool. */
  readonly isInUse?: boolean;
}

/** The minimum size of a pool device (`SPA_MINDEVSIZE`). */
export const MIN_DEVICE_BYTES = 64 * 1024 * 1024;
/** Upper limit for an automatically detected ashift (`zfs_vdev_max_auto_ashift`). */
const MAX_AUTO_ASHIFT = 14;
const MIN_ASHIFT = 9;

function logicalAshift({ logicalSectorBytes }: MemberDevice): number {
  return Math.max(MIN_ASHIFT, exponentOf(logicalSectorBytes));
}

/** Returns the requested ashift or, if that is 0, derives it from the device's sector size. */
export function ashiftFor(device: MemberDevice, asked: number): number {
  if (asked !== 0) return asked;
  const physical = Math.min(MAX_AUTO_ASHIFT, exponentOf(device.physicalSectorBytes));
  return Math.max(logicalAshift(device), physical);
}

/** Whether the ashift is below the device's logical sector size. */
export function isAshiftTooSmall(device: MemberDevice, ashift: number): boolean {
  return ashift < logicalAshift(device);
}

/** The pool's default ashift for new vdevs; 0 means auto-detect. */
export function poolAshift({ properties }: Pick<Pool, 'properties'>): number {
  return Number(properties.ashift ?? 0);
}
