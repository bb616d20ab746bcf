/** The workload that fills the pool: it writes and deletes files of random sizes, deterministically for a seed. */
import { drawInt } from '#simulator/kernel/random.ts';
import {
  allocateBlocks,
  type Extent,
  emptyStore,
  freeExtents,
  type Search,
  type Store,
} from './metaslab-store.ts';

/** The range of file sizes in blocks, as exponents of two. Each exponent is equally likely. */
const fileKinds = {
  small: { least: 5, most: 8 },
  mixed: { least: 3, most: 11 },
  large: { least: 9, most: 13 },
} as const;
export type FileKind = keyof typeof fileKinds;
export const fileKindNames = ['small', 'mixed', 'large'] as const satisfies readonly FileKind[];

/** The block size of files: the default `recordsize`. */
const blockBytes = 128 * 1024;
/** The percentage of operations that delete a file, and the fill ratio from which deletions begin. */
const [deletions, beginsAt] = [30, 0.1] as const;

export interface Workload {
  readonly kind: FileKind;
  readonly seed: number;
  readonly search: Search;
}

export interface Space {
  /** Metaslabs for data, and the bytes of each. */
  readonly metaslabs: number;
  readonly metaslabBytes: number;
  /** `usableBytes` is available to files before ENOSPC. Percentages refer to `sizeBytes`. */
  readonly usableBytes: number;
  readonly sizeBytes: number;
}

/** A file, as the extents of its blocks. */
export type StoredFile = readonly Extent[];

export interface FillState {
  readonly store: Store;
  readonly files: readonly StoredFile[];
  readonly usedBytes: number;
  /** A write was refused: no space left on device. */
  readonly isFull: boolean;
}

type Streams = Parameters<typeof drawInt>[0];

export function storedBytes(files: readonly StoredFile[]): number {
  return files.reduce((all, extents) => all + extents.reduce((sum, { from, to }) => sum + to - from, 0), 0);
}

function sizeInBlocks(streams: Streams, kind: FileKind): number {
  const { least, most } = fileKinds[kind];
  const power = drawInt(streams, 'power', least, most - 1);
  return drawInt(streams, 'size', 2 ** power, 2 ** (power + 1) - 1);
}

/** Removes the file at `at` and moves the last file into its slot. */
function swapRemove(files: StoredFile[], at: number): StoredFile {
  const gone = files[at] ?? [];
  const last = files.pop();
  if (last && at < files.length) files[at] = last;
  return gone;
}

/** Yields the empty pool and then the state at each whole percent. The last state is full. */
function* fill(space: Space, { kind, seed, search }: Workload): Generator<FillState, void> {
  const streams: Streams = { seed, streams: {} };
  const files: StoredFile[] = [];
  let store = emptyStore(space.metaslabs, space.metaslabBytes);
  let [usedBytes, percent] = [0, 0];
  for (let isFull = false; !isFull;) {
    if (isFullerThan(usedBytes, percent, space)) {
      yield { store, files: [...files], usedBytes, isFull };
      percent++;
    }
    const mayDelete = usedBytes > beginsAt * space.sizeBytes;
    if (mayDelete && drawInt(streams, 'what', 1, 100) <= deletions) {
      const gone = swapRemove(files, drawInt(streams, 'which', 0, files.length - 1));
      store = freeExtents(store, gone);
      usedBytes -= storedBytes([gone]);
      continue;
    }
    const wanted = sizeInBlocks(streams, kind);
    const freeBlocks = Math.floor((space.usableBytes - usedBytes) / blockBytes);
    const written = allocateBlocks(store, Math.min(wanted, freeBlocks), blockBytes, search);
    if (written.extents.length > 0) files.push(written.extents);
    store = written.store;
    usedBytes += storedBytes([written.extents]);
    isFull = freeBlocks < wanted;
  }
  yield { store, files, usedBytes, isFull: true };
}

function isFullerThan(usedBytes: number, percent: number, { sizeBytes }: Space): boolean {
  return usedBytes * 100 >= percent * sizeBytes;
}

/** The states of one workload by fill level; each is computed once, and only when it is asked for. */
export class FillRun {
  readonly #space: Space;
  readonly #source: Generator<FillState, void>;
  readonly #states: FillState[] = [];

  constructor(space: Space, workload: Workload) {
    this.#space = space;
    this.#source = fill(space, workload);
  }

  /** Returns the first state that reached `percent`, or the full state if none did. */
  at(percent: number): FillState {
    const known = this.#states.find(
      (state) => state.isFull || isFullerThan(state.usedBytes, percent, this.#space),
    );
    if (known) return known;
    for (const state of this.#rest()) {
      if (state.isFull || isFullerThan(state.usedBytes, percent, this.#space)) return state;
    }
    throw new Error('a pool that is filled ends full');
  }

  *#rest(): Generator<FillState, void> {
    for (let next = this.#source.next(); !next.done; next = this.#source.next()) {
      this.#states.push(next.value);
      yield next.value;
    }
  }
}

export interface StateAfterDeletion extends FillState {
  /** Files that a snapshot still holds. */
  readonly held: readonly StoredFile[];
}

/** Deletes a random share of the files. With a snapshot, their space stays allocated. */
export function deleteFiles(
  filled: FillState,
  share: number,
  seed: number,
  hasSnapshot: boolean,
): StateAfterDeletion {
  const streams: Streams = { seed, streams: {} };
  const files = [...filled.files];
  const gone: StoredFile[] = [];
  for (let count = Math.round(files.length * share); count > 0; count--) {
    gone.push(swapRemove(files, drawInt(streams, 'deleted', 0, files.length - 1)));
  }
  if (hasSnapshot || gone.length === 0) return { ...filled, files, held: gone };
  const store = gone.reduce(freeExtents, filled.store);
  return { store, files, held: [], usedBytes: filled.usedBytes - storedBytes(gone), isFull: false };
}
