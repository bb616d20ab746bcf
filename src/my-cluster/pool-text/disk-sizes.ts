/** Derives the sizes of a pasted pool's disks, and how much of them each vdev uses, from the figures in its text. */
import { COMMON_SIZES, SOLD_SIZES } from '#course/models/expand-pool/disk-sizes.ts';
import { ASHIFT } from '#course/models/expand-pool/levels.ts';
import { diskSizeRange } from '#course/models/pool-setup/design.ts';
import { isData, isEssential } from '#course/models/pool-setup/purpose.ts';
import { listedBytes, newVdev, rawBytes } from '#simulator/zfs/planner/space.ts';
import type { SizedVdev } from '#simulator/zfs/planner/task.ts';
import type { ShownPool, ShownVdev } from './shown-pool.ts';

export interface VdevSizes {
  /** 0 for a disk whose size is unknown. */
  readonly disks: readonly number[];
  /** How much of each disk the vdev uses, or 0 if it uses all that it can. */
  readonly claimedBytes: number;
}

/** ZFS rounds a size to three digits, and a vdev to whole metaslabs, each of which is up to 1 % of it. */
export const ROUNDING = 0.01;

const isNear = (bytes: number, wanted: number): boolean => Math.abs(bytes / wanted - 1) < ROUNDING;

/** Snaps a size to a nearby commercial disk size. Returns 0 for a missing or implausible one. */
function soldSize(bytes: number | undefined): number {
  if (bytes === undefined || bytes < diskSizeRange.minimum || bytes > diskSizeRange.maximum) return 0;
  return SOLD_SIZES.find((size) => isNear(size, bytes)) ?? Math.round(bytes);
}

/** The vdev as if it were created on disks of this size, and then expanded by `addedDisks`. */
function modelOf(
  { purpose, layout, disks, ashift = ASHIFT }: ShownVdev,
  sizeBytes: number,
  addedDisks = 0,
): SizedVdev {
  const vdev = newVdev({
    id: 0,
    purpose,
    layout,
    ashift,
    disks: disks.map(({ name }) => ({ name, sizeBytes })),
  });
  return { ...vdev, created: { ...vdev.created, disks: disks.length - addedDisks } };
}

/** The disk size for which `bytesOf` returns this figure, preferably one that shops sell. */
function sizeFor(bytes: number, bytesOf: (size: number) => number): number {
  const [sold] = SOLD_SIZES.filter((size) => isNear(bytesOf(size), bytes));
  if (sold) return sold;
  let [low, high]: [number, number] = [diskSizeRange.minimum, diskSizeRange.maximum];
  while (high / low > 1 + ROUNDING / 100) {
    const middle = Math.sqrt(low * high);
    // The printed figure may have been rounded up.
    if (bytesOf(middle) < bytes * (1 - ROUNDING / 4)) low = middle;
    else high = middle;
  }
  return Math.ceil(high);
}

const sizeForRaw = (vdev: ShownVdev, bytes: number): number =>
  sizeFor(bytes, (size) => rawBytes(modelOf(vdev, size)));

/** A vdev that is smaller than its disks by less than this has only lost space to partitions and rounding. */
const UNCLAIMED_FROM = 0.03;
/** The same holds for a gap of one metaslab, which is 512 MiB in a small vdev. */
const SMALL_METASLAB = 2 ** 29;

/** The sizes from the vdev's own rows in `zpool list -v`. Log, cache and spare devices (not `isEssential`) need no correction. */
function listedSizes(vdev: ShownVdev): VdevSizes {
  const { rawBytes: raw, expandBytes = 0 } = vdev;
  const shown = vdev.disks.map(({ sizeBytes }) => soldSize(sizeBytes));
  if (!raw || !isEssential(vdev))
    return { disks: shown.map((size) => size || (raw ? sizeForRaw(vdev, raw) : 0)), claimedBytes: 0 };
  // Older releases print no size for a disk, and a disk that has itself grown still shows its old partition.
  const needsDerivedSize =
    shown.includes(0) ||
    (expandBytes > 0 &&
      rawBytes(modelOf(vdev, Math.min(...shown))) < (raw + expandBytes) * (1 - UNCLAIMED_FROM));
  const disks = needsDerivedSize
    ? shown.map((size) => Math.max(size, sizeForRaw(vdev, raw + expandBytes)))
    : shown;
  const gap = rawBytes(modelOf(vdev, Math.min(...disks))) - raw;
  const isUnclaimed = gap > Math.max(raw * UNCLAIMED_FROM, expandBytes > 0 ? 0 : SMALL_METASLAB);
  return { disks, claimedBytes: isUnclaimed ? sizeForRaw(vdev, raw) : 0 };
}

/** The size that all data disks would have to give the pool its total. Undefined if the text has no total. */
function sizeFromTotal({ pool, dataset, vdevs }: ShownPool): number | undefined {
  const data = vdevs.filter(isData);
  // SIZE includes special vdevs, whose share is unknown.
  if (pool?.sizeBytes && data.length === vdevs.filter(isEssential).length) {
    const rawOf = (size: number): number =>
      data.reduce((sum, vdev) => sum + rawBytes(modelOf(vdev, size)), 0);
    return sizeFor(pool.sizeBytes + (pool.expandBytes ?? 0), rawOf);
  }
  if (!dataset) return undefined;
  const mostAdded = Math.max(
    1,
    ...data.map(({ isExpanded, disks, layout }) =>
      isExpanded && 'parity' in layout ? disks.length - layout.parity - 1 : 0,
    ),
  );
  const sizes = Array.from({ length: mostAdded }, (_, at) =>
    sizeFor(dataset.usedBytes + dataset.availableBytes, (size) =>
      listedBytes(data.map((vdev) => modelOf(vdev, size, vdev.isExpanded ? at + 1 : 0))),
    ),
  );
  return sizes.find((size) => COMMON_SIZES.includes(size)) ?? sizes[0];
}

export interface PoolSizes {
  readonly vdevs: readonly VdevSizes[];
  /** Disk sizes or unclaimed space were estimated by spreading the pool's total over several vdevs. */
  readonly isDivided: boolean;
}

/** `chosen` has the disk size that the reader selected for each vdev whose sizes the text does not show. */
export function sizesOf(shown: ShownPool, chosen: readonly (number | undefined)[]): PoolSizes {
  const listed = shown.vdevs.map(listedSizes);
  const data = shown.vdevs.filter(isData);
  const lacksAllSizes = shown.vdevs.every((vdev, at) => !isData(vdev) || listed[at]?.disks.includes(0));
  const diskSize = lacksAllSizes ? sizeFromTotal(shown) : undefined;
  // Several vdevs are probably not alike if their disks would have a size that no shop sells.
  const derived = diskSize && (data.length === 1 || COMMON_SIZES.includes(diskSize)) ? diskSize : undefined;
  const { sizeBytes = 0, expandBytes = 0 } = shown.pool ?? {};
  const vdevs = shown.vdevs.map((vdev, at): VdevSizes => {
    const own = listed[at];
    if (own && !own.disks.includes(0)) return own;
    const size = (isData(vdev) ? derived : undefined) ?? chosen[at] ?? 0;
    const isUnclaimed = size > 0 && isData(vdev) && expandBytes > sizeBytes * UNCLAIMED_FROM;
    const raw = isUnclaimed && (rawBytes(modelOf(vdev, size)) * sizeBytes) / (sizeBytes + expandBytes);
    return {
      disks: vdev.disks.map((_, place) => own?.disks[place] || size),
      claimedBytes: raw ? sizeForRaw(vdev, raw) : 0,
    };
  });
  return { vdevs, isDivided: lacksAllSizes && data.length > 1 && (derived !== undefined || expandBytes > 0) };
}
