/** Compares the contents of VM disks. */
import { SYSTEM_BYTES } from '#simulator/guests/written-data.ts';
import { byteLength, piecesOf, sliceContent } from '#simulator/os/files/content.ts';
import { DATA_BYTES, HEARTBEAT_BYTES } from '#simulator/os/guest-workload.ts';

/** The offset of the operating system on a VM's disk. The guest keeps rewriting what lies before it. */
export const SYSTEM_AT = HEARTBEAT_BYTES + DATA_BYTES;

/**
 * Whether a disk is no smaller than `before`, and still has its data from byte `from` on. What the guest `vmid` has
 * overwritten itself is not missing.
 */
export function keepsData(before: string, now: string, vmid: string, from = 0): boolean {
  if (byteLength(now) < byteLength(before)) return false;
  let end = from;
  return piecesOf(sliceContent(before, from)).every(({ kind, bytes }) => {
    end += bytes;
    if (kind === 'zero') return true;
    const part = sliceContent(now, end - bytes, end);
    if (part === sliceContent(before, end - bytes, end)) return true;
    const seeds = [Number(vmid), ...seedsOf(sliceContent(before, end - bytes, end))];
    return piecesOf(part).every(
      (piece) => piece.kind === 'record' || (piece.kind === 'random' && seeds.includes(piece.seed)),
    );
  });
}

const seedsOf = (content: string): number[] =>
  piecesOf(content).flatMap((piece) => (piece.kind === 'random' ? [piece.seed] : []));

/** The part of a VM's disk that holds its operating system. */
export const systemPartOf = (disk: string): string =>
  sliceContent(disk, SYSTEM_AT, SYSTEM_AT + SYSTEM_BYTES.other);

/** The seeds of the data that makes up a disk's operating system. They identify it in any copy. */
export const systemSeedsOf = (disk: string): number[] => seedsOf(systemPartOf(disk));
