/** Opens a pool's devices and sets the state of each leaf (`vdev_open()`, `vdev_validate()`). */

import type { Pool, ZfsWorld } from '../types.ts';
import { leafBytes } from '../vdev/device.ts';
import { changeTopLevel } from '../vdev/edit.ts';
import { minMemberBytes, refreshVdevSize } from '../vdev/size.ts';
import { liveTopLevels, mapLeaves } from '../vdev/tree.ts';
import type { AuxiliaryVdev, LeafVdev, TopLevel, VdevCause } from '../vdev/types.ts';
import { deviceOf } from './device-access.ts';
import { labelOn } from './label-copies.ts';

export interface OpenOptions {
  /**
   * Whether the pool is being imported. A device that cannot be opened is then marked as not present and shown by
   * GUID (`vdev_not_present`).
   */
  readonly isImport: boolean;
}

const REOPEN: OpenOptions = { isImport: false };

/** Returns the leaf with a new state and cause. */
export function withLeafState(leaf: LeafVdev, state: LeafVdev['state'], cause?: VdevCause): LeafVdev {
  const { cause: _, ...rest } = leaf;
  return cause === undefined ? { ...rest, state } : { ...rest, state, cause };
}

/**
 * Whether the leaf stays out of use when it is opened, because the administrator or the event daemon took it offline
 * or faulted it.
 */
function isKeptOut({ state, cause }: LeafVdev, { isImport }: OpenOptions): boolean {
  if (state === 'offline') return !isImport || cause === 'offline';
  return state === 'faulted' && (!isImport || cause === 'forced');
}

/** Returns the device's size, or the reason why it is unusable. */
function probeDevice(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  leaf: LeafVdev,
  minBytes: number,
): { readonly problem: VdevCause } | { readonly deviceBytes: number } {
  const device = deviceOf(world, host, leaf);
  if (!device) return { problem: 'open-failed' };
  const label = labelOn(world.zfs[host], device);
  if (!label || label.poolGuid !== pool.guid || label.vdevGuid !== leaf.guid) return { problem: 'bad-label' };
  if (leafBytes(device.sizeBytes) < minBytes) return { problem: 'too-small' };
  return { deviceBytes: device.sizeBytes };
}

/** Marks the leaf as unavailable, even if its state was `removed`. */
function failed(leaf: LeafVdev, problem: VdevCause, { isImport }: OpenOptions): LeafVdev {
  const missing = withLeafState(leaf, 'unavail', problem);
  return isImport ? { ...missing, isNotPresent: true } : missing;
}

function opened(leaf: LeafVdev, deviceBytes: number): LeafVdev {
  const { isNotPresent: _, ...present } = leaf;
  const measured = { ...present, deviceBytes };
  return leaf.state === 'degraded'
    ? withLeafState(measured, 'degraded', 'too-many-errors')
    : withLeafState(measured, 'online');
}

/** The leaf as it is after an attempt to open it. */
function openLeaf(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  leaf: LeafVdev,
  minBytes: number,
  options: OpenOptions = REOPEN,
): LeafVdev {
  if (leaf.isDistributed || isKeptOut(leaf, options)) return leaf;
  const seen = probeDevice(world, host, pool, leaf, minBytes);
  const result = 'problem' in seen ? failed(leaf, seen.problem, options) : opened(leaf, seen.deviceBytes);
  return JSON.stringify(result) === JSON.stringify(leaf) ? leaf : result;
}

/** Reopens all leaves of a top-level vdev without expanding it. */
export function openTopLevel(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  top: TopLevel,
  options: OpenOptions = REOPEN,
): TopLevel {
  const minBytes = minMemberBytes(top);
  const vdev = mapLeaves(top.vdev, (leaf) => openLeaf(world, host, pool, leaf, minBytes, options));
  return refreshVdevSize(vdev === top.vdev ? top : { ...top, vdev });
}

function openAuxiliary(world: ZfsWorld, host: string, auxiliary: AuxiliaryVdev): AuxiliaryVdev {
  const { leaf } = auxiliary;
  if (leaf.isDistributed) return auxiliary;
  const device = deviceOf(world, host, leaf);
  const label = device && labelOn(world.zfs[host], device);
  if (device && label?.vdevGuid === leaf.guid) return { leaf: opened(leaf, device.sizeBytes) };
  const problem = device ? 'bad-label' : 'open-failed';
  return { leaf: withLeafState(leaf, 'unavail', problem) };
}

/** Opens every device of the pool, for `zpool reopen` or `zpool import`. */
export function openPool(world: ZfsWorld, host: string, pool: Pool, options: OpenOptions = REOPEN): void {
  for (const { id } of liveTopLevels(pool)) {
    changeTopLevel(pool, id, (top) => openTopLevel(world, host, pool, top, options));
  }
  pool.spares = pool.spares.map((spare) => openAuxiliary(world, host, spare));
  pool.caches = pool.caches.map((cache) => openAuxiliary(world, host, cache));
}
