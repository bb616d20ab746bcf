/** The model of the fill level widget: a pool of one 100 GiB disk, filled to a chosen level. */

import { meanFragmentation } from '#simulator/zfs/space/fragmentation.ts';
import { metaslabsOf } from '#simulator/zfs/space/metaslabs.ts';
import { poolSpace } from '#simulator/zfs/space/pool-space.ts';
import { lengthOf, normaliseRanges, type Ranges } from '#simulator/zfs/space/ranges.ts';
import { wholeDiskBytes } from '#simulator/zfs/vdev/device.ts';
import type { TopLevelVdev } from '#simulator/zfs/vdev/layout.ts';
import { type Search, usesBestFit } from './metaslab-store.ts';
import {
  deleteFiles,
  type FileKind,
  FillRun,
  type Space,
  type StateAfterDeletion,
  storedBytes,
} from './workload.ts';

export interface FillSettings {
  /** The fill level, as a percentage of SIZE in `zpool list`. */
  readonly level: number;
  /** Percent of the files that are deleted afterwards. */
  readonly deleted: number;
  /** Whether a snapshot is taken before the files are deleted. */
  readonly hasSnapshot: boolean;
  readonly files: FileKind;
  readonly search: Search;
  readonly seed: number;
}

/** One metaslab as it is drawn. `isBySize` means that it allocates by best fit. */
export interface MetaslabView {
  /** The shares of the metaslab used by live files (`live`) and by deleted files that a snapshot holds (`held`). */
  readonly live: number;
  readonly held: number;
  readonly isBySize: boolean;
  readonly free: Ranges;
  readonly heldRanges: Ranges;
  readonly longestFreeBytes: number;
}

/** The figures that the widget shows. `bySize` is the number of metaslabs that allocate by best fit. */
export interface FillView {
  readonly sizeBytes: number;
  readonly allocatedBytes: number;
  readonly freeBytes: number;
  /** FRAG in percent, rounded as in `zpool list`. `capacity` is CAP in the same form. */
  readonly fragmentation: number;
  readonly capacity: number;
  readonly availableBytes: number;
  readonly snapshotBytes: number;
  readonly datasetBytes: number;
  /** The fill level at which writes start to fail, as a percentage of SIZE. */
  readonly endPercent: number;
  /** A write was refused, and nothing has been freed since. */
  readonly isFull: boolean;
  readonly metaslabs: readonly MetaslabView[];
  readonly metaslabBytes: number;
  readonly bySize: number;
  /** The metaslab that is written to. */
  readonly active: number;
}

/** The size of the pool's only disk. */
export const diskBytes = 100 * 2 ** 30;

const vdev: TopLevelVdev = {
  layout: { type: 'disk' },
  disks: 1,
  sectorBytes: 4096,
  memberBytes: wholeDiskBytes(diskBytes),
};
const pool = poolSpace([vdev]);
const divided = metaslabsOf(vdev);
/** The space available to the workload. One metaslab is set aside for the intent log. */
const space: Space = {
  metaslabs: divided.count - 1,
  metaslabBytes: divided.bytes,
  usableBytes: pool.usableBytes,
  sizeBytes: pool.sizeBytes,
};

/** Creates the cached states of one workload. Reuse it while only the fill level changes. */
export function runOf({ files, seed, search }: Pick<FillSettings, 'files' | 'seed' | 'search'>): FillRun {
  return new FillRun(space, { kind: files, seed, search });
}

/** Computes the view of a run at the chosen fill level. */
export function fillView(run: FillRun, settings: FillSettings): FillView {
  const { level, deleted, hasSnapshot, seed } = settings;
  const state = deleteFiles(run.at(level), deleted / 100, seed, hasSnapshot);
  const metaslabs = metaslabViews(state, settings.search);
  const written = state.store.metaslabs.filter(({ freeBytes }) => freeBytes < space.metaslabBytes);
  const snapshotBytes = storedBytes(state.held);
  return {
    sizeBytes: pool.sizeBytes,
    allocatedBytes: state.usedBytes,
    freeBytes: pool.sizeBytes - state.usedBytes,
    fragmentation: meanFragmentation(
      written.map(({ free }) => free),
      (space.metaslabs - written.length) * space.metaslabBytes,
    ),
    capacity: Math.floor((state.usedBytes * 100) / pool.sizeBytes),
    availableBytes: pool.usableBytes - state.usedBytes,
    snapshotBytes,
    datasetBytes: state.usedBytes - snapshotBytes,
    endPercent: (pool.usableBytes * 100) / pool.sizeBytes,
    isFull: state.isFull,
    metaslabs,
    metaslabBytes: space.metaslabBytes,
    bySize: metaslabs.filter(({ isBySize }) => isBySize).length,
    active: state.store.active?.metaslab ?? 0,
  };
}

function metaslabViews({ store, held }: StateAfterDeletion, search: Search): readonly MetaslabView[] {
  const heldIn = store.metaslabs.map((): { from: number; to: number }[] => []);
  for (const extent of held.flat()) heldIn[extent.metaslab]?.push(extent);
  return store.metaslabs.map((metaslab, at) => {
    const heldRanges = normaliseRanges(heldIn[at] ?? []);
    const heldShare = lengthOf(heldRanges) / space.metaslabBytes;
    return {
      held: heldShare,
      live: 1 - metaslab.freeBytes / space.metaslabBytes - heldShare,
      isBySize: usesBestFit(metaslab, space.metaslabBytes, search),
      free: metaslab.free,
      heldRanges,
      longestFreeBytes: metaslab.free.reduce((most, { from, to }) => Math.max(most, to - from), 0),
    };
  });
}
