/** Bringing a copy of a volume up to date block by block, as QEMU's drive mirror does. */
import type { Context } from '../kernel/types.ts';
import { byteLength, piecesOf, sliceContent } from '../os/files/content.ts';
import { usableStorage } from './config.ts';
import { storageStatus } from './status.ts';
import type { StorageWorld, VolumeId } from './types.ts';
import { storageOf } from './volume-id.ts';
import { findGuestDisk } from './volumes.ts';

/** Bytes [from, to) of a volume. */
interface Range {
  readonly from: number;
  readonly to: number;
}

/** QEMU marks what was written in pieces of this size (`granularity` of its dirty bitmaps). */
const CLUSTER_BYTES = 65_536;

function contentOf(world: StorageWorld, host: string, id: VolumeId): string | undefined {
  const found = findGuestDisk(world, host, id);
  return found.ok ? found.value.plugin.content(world, host, found.value.volume) : undefined;
}

function edges(content: string): readonly number[] {
  let at = 0;
  return piecesOf(content).map(({ bytes }) => {
    at += bytes;
    return at;
  });
}

/** The ranges in which two contents of equal length differ, rounded to whole clusters. */
function differences(a: string, b: string): readonly Range[] {
  const cuts = [...new Set([0, ...edges(a), ...edges(b)])].sort((x, y) => x - y);
  const ranges: Range[] = [];
  for (const [index, to] of cuts.entries()) {
    const from = cuts[index - 1];
    if (from === undefined || sliceContent(a, from, to) === sliceContent(b, from, to)) continue;
    const start = Math.floor(from / CLUSTER_BYTES) * CLUSTER_BYTES;
    const end = Math.min(Math.ceil(to / CLUSTER_BYTES) * CLUSTER_BYTES, byteLength(a));
    const last = ranges.at(-1);
    if (last && start <= last.to) ranges[ranges.length - 1] = { from: last.from, to: Math.max(end, last.to) };
    else ranges.push({ from: start, to: end });
  }
  return ranges;
}

/** A volume and its copy on another host. */
export interface MirroredVolume {
  readonly host: string;
  readonly volume: VolumeId;
  readonly target: string;
  readonly copy: VolumeId;
}

/** The volume's current content and the ranges in which the copy differs; undefined if either is gone. */
function changes<W extends StorageWorld>(
  ctx: Context<W>,
  { host, volume, target, copy }: MirroredVolume,
): { readonly source: string; readonly ranges: readonly Range[] } | undefined {
  const found = findGuestDisk(ctx.world, host, volume);
  if (found.ok) found.value.plugin.catchUp(ctx, host, found.value.volume);
  const source = contentOf(ctx.world, host, volume);
  const there = contentOf(ctx.world, target, copy);
  if (source === undefined || there === undefined) return undefined;
  return { source, ranges: differences(source, there) };
}

/** The number of bytes in which the copy differs from the volume. */
export function mirrorLagBytes<W extends StorageWorld>(ctx: Context<W>, mirrored: MirroredVolume): number {
  const ranges = changes(ctx, mirrored)?.ranges ?? [];
  return ranges.reduce((sum, { from, to }) => sum + to - from, 0);
}

/** Synchronises the copy up to offset `endBytes`. Returns false if either volume is gone or the target is full. */
export function mirrorVolume<W extends StorageWorld>(
  ctx: Context<W>,
  mirrored: MirroredVolume,
  endBytes = Number.POSITIVE_INFINITY,
): boolean {
  const found = changes(ctx, mirrored);
  const copy = findGuestDisk(ctx.world, mirrored.target, mirrored.copy);
  if (!found || !copy.ok) return false;
  const { plugin, volume } = copy.value;
  return found.ranges.every(
    ({ from, to }) =>
      from >= endBytes ||
      plugin.write(
        ctx,
        mirrored.target,
        volume,
        from,
        sliceContent(found.source, from, Math.min(to, endBytes)),
      ),
  );
}

/**
 * Whether the target can store the first `sentBytes` of a running mirror. If space is short, it tests this by writing
 * them.
 */
export function hasSpaceForMirror<W extends StorageWorld>(
  ctx: Context<W>,
  mirrored: MirroredVolume,
  sentBytes: number,
): boolean {
  const { target, copy } = mirrored;
  const storage = usableStorage(ctx.world, target, storageOf(copy));
  if (storage.ok && storageStatus(ctx.world, target, storage.value).availableBytes >= sentBytes) return true;
  return mirrorVolume(ctx, mirrored, Math.floor(sentBytes / CLUSTER_BYTES) * CLUSTER_BYTES);
}
