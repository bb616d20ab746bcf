/** Bytes read and written by a pool's devices since its creation, for `zpool iostat`. */
import { doneBytesAt } from '../progress.ts';
import { lengthOf } from '../space/ranges.ts';
import { usedSpace } from '../space/used-space.ts';
import type { Pool, ZfsWorld } from '../types.ts';
import { leavesOf, liveTopLevels } from '../vdev/tree.ts';
import type { LeafVdev, TopLevel, Vdev } from '../vdev/types.ts';

export interface Transfers {
  readonly readBytes: number;
  readonly writtenBytes: number;
}

/** Transfer totals keyed by leaf GUID. */
export type LeafTransfers = Readonly<Record<string, Transfers>>;

/** One label and one uberblock ring are read when a device is opened, and written when it becomes a member. */
const LABEL_BYTES = 4 * 256 * 1024;

/** One member's share of the vdev's raw space. */
function shareOf({ vdev }: TopLevel): number {
  return 'parity' in vdev ? 1 / vdev.children.length : 1;
}

/** Whether the leaf is missing data, which makes it the target of a resilver. */
function isBeingWritten(leaf: LeafVdev): boolean {
  return leaf.missingTxgs.length > 0;
}

/** The completed fraction of the pool's scrub or resilver; 0 if there has been none. */
function scanned({ scan }: Pool, nowMs: number): number {
  if (!scan || scan.progress.totalBytes === 0) return 0;
  return doneBytesAt(scan.progress, nowMs) / scan.progress.totalBytes;
}

function transfersOf(
  leaf: LeafVdev,
  allocated: number,
  scannedFraction: number,
  isResilver: boolean,
): Transfers {
  const isTarget = isResilver && isBeingWritten(leaf);
  const scanBytes = Math.floor(allocated * scannedFraction);
  return {
    readBytes: LABEL_BYTES + (isTarget ? 0 : scanBytes),
    writtenBytes: LABEL_BYTES + (isTarget ? scanBytes : Math.floor(allocated)),
  };
}

/** Returns each leaf's totals so far. */
export function leafTransfers(world: ZfsWorld, pool: Pool): LeafTransfers {
  const used = usedSpace(pool);
  const scannedFraction = scanned(pool, world.kernel.nowMs);
  const isResilver = pool.scan?.function === 'resilver';
  const entries = liveTopLevels(pool).flatMap((top) => {
    const allocated = lengthOf(used.get(top.id) ?? []) * shareOf(top);
    return leavesOf(top.vdev).map(
      (leaf) => [leaf.guid, transfersOf(leaf, allocated, scannedFraction, isResilver)] as const,
    );
  });
  const idle = { readBytes: LABEL_BYTES, writtenBytes: LABEL_BYTES };
  const caches = pool.caches.map(({ leaf }) => [leaf.guid, idle] as const);
  return Object.fromEntries([...entries, ...caches]);
}

/** Sums the transfers of a vdev's leaves. */
export function sumLeafTransfers(vdev: Vdev, of: (guid: string) => Transfers): Transfers {
  return leavesOf(vdev)
    .map(({ guid }) => of(guid))
    .reduce(
      (sum, { readBytes, writtenBytes }) => ({
        readBytes: sum.readBytes + readBytes,
        writtenBytes: sum.writtenBytes + writtenBytes,
      }),
      { readBytes: 0, writtenBytes: 0 },
    );
}
