/** The same block on a RAID-1 and on a ZFS mirror, exposed to the same bit flips. */
import { bitOf, blockChecksum, flipBit } from './block-checksum.ts';
import { type CheckedCopy, isMismatch, unreadCopy, verifiedRead } from './self-healing.ts';

/** The block's correct content, which represents an account balance. */
export const WRITTEN = '1000';

export type MirrorAction =
  readonly ['set', disk: number, bit: number, value: number] | readonly ['read'] | readonly ['scrub'];

export interface Mirrors {
  readonly raid: readonly string[];
  readonly zfs: readonly CheckedCopy[];
  readonly cksum: readonly number[];
  /** The disk that serves the next read. Reads alternate between the disks to model load balancing. */
  readonly nextDisk: number;
  /** The result of the last action, unless that was a bit flip. */
  readonly result?: {
    readonly kind: 'read' | 'scrub';
    readonly disk: number;
    readonly raid: string;
    /** Whether md's `repair` overwrote the second disk. */
    readonly wasCopied: boolean;
    readonly zfs: string | undefined;
  };
}

export const INTACT_MIRRORS: Mirrors = {
  raid: [WRITTEN, WRITTEN],
  zfs: [WRITTEN, WRITTEN].map(unreadCopy),
  cksum: [0, 0],
  nextDisk: 0,
};

const isValid = (content: string) => blockChecksum(content) === blockChecksum(WRITTEN);

export function applyToMirrors(state: Mirrors, action: MirrorAction): Mirrors {
  const { raid, cksum, nextDisk } = state;
  const zfs = state.zfs.map(({ content }) => content);
  if (action[0] === 'set') {
    const [, disk, bit, value] = action;
    const set = (content: string, index: number) =>
      index === disk && bitOf(content, bit) !== value ? flipBit(content, bit) : content;
    return { raid: raid.map(set), zfs: zfs.map(set).map(unreadCopy), cksum, nextDisk };
  }
  const isScrub = action[0] === 'scrub';
  const disk = isScrub ? 0 : nextDisk;
  const read = verifiedRead(zfs, isValid, { first: disk, isScrub });
  const fromRaid = raid[disk] ?? '';
  return {
    // md's `repair` writes the first copy over the others.
    raid: isScrub ? raid.map(() => fromRaid) : raid,
    zfs: read.copies,
    cksum: read.copies.map((copy, index) => (cksum[index] ?? 0) + Number(isMismatch(copy))),
    nextDisk: isScrub ? nextDisk : 1 - nextDisk,
    result: {
      kind: action[0],
      disk,
      raid: fromRaid,
      wasCopied: isScrub && raid[1] !== fromRaid,
      zfs: read.content,
    },
  };
}
