/** A pool's vdev tree for listings, with states and grouped by allocation class. */
import { blockDevice } from '../../os/disks/block-devices.ts';
import { isSpareInUse } from '../pool/spares.ts';
import { doneBytesAt } from '../progress.ts';
import type { Pool, ZfsWorld } from '../types.ts';
import { poolHealth, type VdevHealth, vdevHealth } from '../vdev/state.ts';
import { isTopLevel, liveTopLevels } from '../vdev/tree.ts';
import type {
  AllocationClass,
  BackgroundPass,
  ErrorCounts,
  FormerTopLevel,
  LeafVdev,
  TopLevel,
  Vdev,
} from '../vdev/types.ts';

export interface VdevView {
  readonly vdev: Vdev;
  /** Index in the pool or in the parent vdev. */
  readonly place: number;
  /** The top-level record with class and size; set only for a top-level vdev. */
  readonly top?: TopLevel;
  readonly health: VdevHealth;
  /** The error counters; always zero for groups. */
  readonly errors: ErrorCounts;
  /** The vdev is being removed, and its data is moving to other vdevs. */
  readonly isRemoving: boolean;
  /** No new blocks are allocated on the vdev. */
  readonly isClosed: boolean;
  readonly isResilvering: boolean;
  /** The leaf's resilver is deferred until the current one finishes. */
  readonly isDeferred: boolean;
  /** Sector sizes in bytes; set only if the configured size is below the native one. */
  readonly sectors?: { readonly configured: number; readonly native: number };
  /** A leaf's latest trim; absent if it never had one. */
  readonly trim?: PassView;
  readonly initialize?: PassView;
  readonly children: readonly VdevView[];
}

/** Current progress of a trim or initialise pass. */
export interface PassView {
  readonly state: BackgroundPass['state'];
  readonly sinceMs: number;
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/** The displayed state, such as `ONLINE`. An unavailable vdev with corrupt data shows as `FAULTED`. */
export function stateName({ state, cause }: VdevHealth): string {
  return state === 'unavail' && cause === 'corrupt-data' ? 'FAULTED' : state.toUpperCase();
}

export interface SpareView {
  readonly leaf: LeafVdev;
  readonly health: VdevHealth;
  readonly isInUse: boolean;
}

export interface PoolTree {
  readonly name: string;
  readonly guid: string;
  readonly health: VdevHealth;
  readonly vdevs: Readonly<Record<AllocationClass, readonly VdevView[]>>;
  readonly caches: readonly VdevView[];
  readonly spares: readonly SpareView[];
  /** Placeholders for removed vdevs. */
  readonly former: readonly FormerTopLevel[];
}

const NO_ERRORS: ErrorCounts = { read: 0, write: 0, checksum: 0, slow: 0 };

interface ViewContext {
  readonly world: ZfsWorld;
  readonly host: string;
  readonly pool: Pool;
  readonly top?: TopLevel;
}

function isBeingResilvered({ world, pool, top }: ViewContext, leaf: LeafVdev): boolean {
  if (leaf.state !== 'online' || leaf.isDeferred || leaf.missingTxgs.length === 0) return false;
  const resilver = pool.scan?.function === 'resilver' ? pool.scan : undefined;
  const work = [resilver, ...(pool.rebuilds?.filter(({ topLevel }) => topLevel === top?.id) ?? [])];
  return work.some((one) => one?.state === 'running' && doneBytesAt(one.progress, world.kernel.nowMs) > 0);
}

function sectorsOf({ world, host, top }: ViewContext, { path }: LeafVdev): VdevView['sectors'] {
  const native = blockDevice(world, host, path)?.physicalSectorBytes ?? 0;
  const configured = 2 ** (top?.ashift ?? 0);
  return top !== undefined && configured < native ? { configured, native } : undefined;
}

function passView(world: ZfsWorld, pass: BackgroundPass): PassView {
  const { state, sinceMs, progress } = pass;
  const { totalBytes } = progress;
  return { state, sinceMs, doneBytes: doneBytesAt(progress, world.kernel.nowMs), totalBytes };
}

function passesOf(world: ZfsWorld, { trim, initialize }: LeafVdev): Pick<VdevView, 'trim' | 'initialize'> {
  return {
    ...(trim ? { trim: passView(world, trim) } : {}),
    ...(initialize ? { initialize: passView(world, initialize) } : {}),
  };
}

function viewOf(context: ViewContext, vdev: Vdev, place: number, isTop: boolean): VdevView {
  const { pool, top } = context;
  const isEvacuated = top !== undefined && pool.evacuating === top.id;
  const isLeaf = vdev.type === 'leaf';
  const sectors = isLeaf ? sectorsOf(context, vdev) : undefined;
  return {
    vdev,
    place,
    ...(isTop && top ? { top } : {}),
    health: vdevHealth(vdev),
    errors: isLeaf ? vdev.errors : NO_ERRORS,
    isRemoving: isTop && isEvacuated,
    isClosed: isEvacuated,
    isResilvering: isLeaf && isBeingResilvered(context, vdev),
    isDeferred: isLeaf && vdev.isDeferred === true,
    ...(sectors ? { sectors } : {}),
    ...(isLeaf ? passesOf(context.world, vdev) : {}),
    children: isLeaf ? [] : vdev.children.map((child, index) => viewOf(context, child, index, false)),
  };
}

/** Builds the view of all of the pool's vdevs. */
export function poolTree(world: ZfsWorld, host: string, pool: Pool): PoolTree {
  const context = { world, host, pool };
  const ofClass = (allocationClass: AllocationClass) =>
    liveTopLevels(pool, allocationClass).map((top) => viewOf({ ...context, top }, top.vdev, top.id, true));
  return {
    name: pool.name,
    guid: pool.guid,
    health: poolHealth(pool),
    vdevs: {
      normal: ofClass('normal'),
      dedup: ofClass('dedup'),
      special: ofClass('special'),
      log: ofClass('log'),
    },
    caches: pool.caches.map(({ leaf }, place) => viewOf(context, leaf, place, false)),
    spares: pool.spares.map(({ leaf }) => ({
      leaf,
      health: vdevHealth(leaf),
      isInUse: isSpareInUse(pool, leaf.guid),
    })),
    former: pool.topLevels.filter((place): place is FormerTopLevel => !isTopLevel(place)),
  };
}

/** All leaves below a vdev. Members of `replacing` groups are skipped if `withReplacing` is false. */
export function leafViews(view: VdevView, withReplacing = true): readonly VdevView[] {
  if (view.vdev.type === 'leaf') return [view];
  if (view.vdev.type === 'replacing' && !withReplacing) return [];
  return view.children.flatMap((child) => leafViews(child, withReplacing));
}

/** The pool's displayed state. `SUSPENDED` takes precedence. */
export function poolStateName(pool: Pool): string {
  if (pool.isSuspended) return 'SUSPENDED';
  return stateName(poolHealth(pool));
}
