/** Validates `zpool remove` in the same order as `spa_vdev_remove()` and `spa_vdev_remove_top_check()`. */

import { unavailableTxgs } from '../dirty-time-log.ts';
import { isEnabled } from '../features.ts';
import { deflatedBytes } from '../space/allocation.ts';
import { datasetSpace } from '../space/dataset-space.ts';
import { metaslabSpace } from '../space/metaslabs.ts';
import { topLevelSpace } from '../space/space.ts';
import type { Pool } from '../types.ts';
import { findVdev } from '../vdev/find.ts';
import { isUsable } from '../vdev/state.ts';
import { createdGeometry, leavesOf, liveTopLevels } from '../vdev/tree.ts';
import type { LeafVdev, TopLevel } from '../vdev/types.ts';
import { checkpointRefusal } from './attach-check.ts';
import { type PoolRefusal, type PoolResult, refuse } from './refusal.ts';
import { isSpareInUse } from './spares.ts';

export type RemovePlan =
  | { readonly kind: 'spare' | 'cache'; readonly leaf: LeafVdev }
  /** A log holds no permanent data, so it is removed immediately. */
  | { readonly kind: 'log'; readonly top: TopLevel }
  /** The vdev's blocks must be copied to the other vdevs first. */
  | { readonly kind: 'evacuation'; readonly top: TopLevel };

const DRAID_SPARE = /^draid\d+-\d+-\d+$/;

/** A vdev's capacity without parity, in bytes. */
function dataSpace(top: TopLevel): number {
  const shape = createdGeometry(top);
  return deflatedBytes(shape, metaslabSpace(shape, top.metaslabs, 2 ** top.metaslabShift).totalBytes);
}

function spaceRefusal(pool: Pool, top: TopLevel): PoolRefusal | undefined {
  const isData = top.allocationClass === 'normal';
  const neededBytes = isData ? dataSpace(top) : topLevelSpace(pool, top).allocatedBytes;
  const availableBytes = isData
    ? datasetSpace(pool, pool.name).available
    : liveTopLevels(pool, 'normal').reduce((sum, other) => sum + topLevelSpace(pool, other).freeBytes, 0);
  return availableBytes < neededBytes ? { rule: 'remove.no-space', neededBytes, availableBytes } : undefined;
}

function healthRefusal(pool: Pool, top: TopLevel): PoolRefusal | undefined {
  if (pool.removal?.state === 'running') return { rule: 'remove.pool-busy' };
  const lacksSomething = leavesOf(top.vdev).some(({ missingTxgs }) => missingTxgs.length > 0);
  if (lacksSomething || unavailableTxgs(top.vdev).length > 0) return { rule: 'remove.pool-busy' };
  return isUsable(top.vdev) ? undefined : { rule: 'remove.unreadable' };
}

function ashiftsOf(pool: Pool, ...classes: TopLevel['allocationClass'][]): ReadonlySet<number> {
  return new Set(liveTopLevels(pool, ...classes).map(({ ashift }) => ashift));
}

/**
 * Returns a refusal if the pool's layout rules out evacuating this vdev. That needs equal ashifts, and no raidz,
 * dRAID or nested mirror in the pool.
 */
function removalLayoutRefusal(pool: Pool, top: TopLevel): PoolRefusal | undefined {
  const data = ashiftsOf(pool, 'normal');
  if (data.size > 1) return { rule: 'remove.ashift-differs' };
  if (top.allocationClass !== 'normal') {
    const own = ashiftsOf(pool, top.allocationClass);
    if (own.size > 1 || !data.has(top.ashift)) return { rule: 'remove.ashift-differs' };
  }
  for (const { vdev } of liveTopLevels(pool)) {
    if ('parity' in vdev) return { rule: 'remove.raidz-present', vdev: vdev.guid };
    const isNested = vdev.type === 'mirror' && vdev.children.some(({ type }) => type !== 'leaf');
    if (isNested) return { rule: 'remove.nested-mirror', vdev: vdev.guid };
  }
  return undefined;
}

/** Returns the reason why this top-level vdev cannot be evacuated, if there is one. `name` is the user's argument. */
function validateEvacuation(pool: Pool, top: TopLevel, name: string): PoolRefusal | undefined {
  if (!isEnabled(pool.features, 'device_removal')) return { rule: 'remove.not-removable', vdev: name };
  if (pool.evacuating === top.id) return { rule: 'remove.already-running', vdev: name };
  return spaceRefusal(pool, top) ?? healthRefusal(pool, top) ?? removalLayoutRefusal(pool, top);
}

/** Checks that the named spare, cache device or top-level vdev can be removed, and returns the plan. */
export function checkRemove(pool: Pool, name: string): PoolResult<{ readonly plan: RemovePlan }> {
  if (DRAID_SPARE.test(name)) return refuse({ rule: 'remove.draid-spare' });
  const found = findVdev(pool, name);
  if (!found) return refuse({ rule: 'vdev.unknown', vdev: name });
  const hindered = checkpointRefusal(pool);
  if (hindered) return refuse(hindered);
  if (found.kind !== 'vdev') return { ok: true, plan: { kind: found.kind, leaf: found.vdev } };
  if (isSpareInUse(pool, found.vdev.guid)) return refuse({ rule: 'remove.spare-in-use' });
  const { top, parent } = found;
  if (parent) return refuse({ rule: 'remove.not-removable', vdev: name });
  if (top.allocationClass === 'log') return { ok: true, plan: { kind: 'log', top } };
  const refusal = validateEvacuation(pool, top, name);
  return refusal ? refuse(refusal) : { ok: true, plan: { kind: 'evacuation', top } };
}
