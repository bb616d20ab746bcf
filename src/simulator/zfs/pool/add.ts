/** Implements `zpool add` (`spa_vdev_add()`). */
import { postEvent } from '../kernel-events.ts';
import type { ZfsContext } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import type { Pool } from '../types.ts';
import { topLevelSpecs, type VdevSpec } from '../vdev/spec.ts';
import { isTopLevel, liveTopLevels } from '../vdev/tree.ts';
import type { TopLevel } from '../vdev/types.ts';
import { featuresInUse, missingFeature } from './create.ts';
import { writeLabels } from './labels.ts';
import { poolAshift } from './member-device.ts';
import { distributedSpares } from './new-vdev.ts';
import { prepareSpecs } from './prepare-specs.ts';
import { DONE, type PoolRefusal, type PoolResult, refuse } from './refusal.ts';

export interface AddOptions {
  /** The sector size as a power of two. 0 uses the pool's `ashift` property, or else the devices' sector size. */
  readonly ashift: number;
  /** Allows sector sizes that differ from the pool's. */
  readonly mayMixAshift: boolean;
}

function hasIndirect({ topLevels }: Pick<Pool, 'topLevels'>): boolean {
  return topLevels.some((slot) => !isTopLevel(slot) && slot.former === 'indirect');
}

/** Sector sizes of the vdevs that hold data, as powers of two. */
function dataAshifts(pool: Pick<Pool, 'topLevels'>): readonly number[] {
  return [...new Set(liveTopLevels(pool, 'normal').map(({ ashift }) => ashift))];
}

/** Returns the reason why these vdevs cannot be added, if there is one. */
function validateAdd(
  pool: Pool,
  added: readonly Pick<TopLevel, 'vdev' | 'ashift'>[],
  mayMixAshift: boolean,
): PoolRefusal | undefined {
  const ashifts = dataAshifts(pool);
  const isRemoving = pool.removal?.state === 'running';
  if (isRemoving || hasIndirect(pool)) {
    const hasParity = added.some(({ vdev }) => 'parity' in vdev);
    const differs = isRemoving && added.some(({ ashift }) => ashift !== Math.max(...ashifts));
    if (hasParity || differs) return { rule: 'add.parity-after-removal' };
  }
  const [poolAshift, ...others] = ashifts;
  if (mayMixAshift || poolAshift === undefined || others.length > 0) return undefined;
  const other = added.find(({ ashift }) => ashift !== poolAshift);
  return other && { rule: 'add.ashift-mismatch', poolAshift, ashift: other.ashift };
}

/** Adds vdevs, spares and cache devices. Whole disks are partitioned even if the operation is then refused. */
export function addVdevs(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  vdevs: readonly VdevSpec[],
  options: AddOptions,
): PoolResult {
  const prepared = prepareSpecs(ctx, host, pool, vdevs, options.ashift || poolAshift(pool));
  if (!prepared.ok) return prepared;
  const feature = missingFeature(pool.features, vdevs);
  if (feature !== undefined) return refuse({ rule: 'feature.off', feature });
  const refusal = validateAdd(pool, prepared.topLevels, options.mayMixAshift);
  if (refusal) return refuse(refusal);
  // Sync first, so that the new vdevs receive writes only from the next transaction group on.
  syncPool(ctx, pool);
  const distributed = prepared.topLevels.flatMap((top) => distributedSpares(ctx, top));
  pool.topLevels = [...pool.topLevels, ...prepared.topLevels];
  pool.spares = [...pool.spares, ...[...distributed, ...prepared.spares].map((leaf) => ({ leaf }))];
  const caches = pool.caches.map((cache) =>
    prepared.spares.some(({ path }) => path === cache.leaf.path) ? { ...cache, isLabelLost: true } : cache,
  );
  pool.caches = [...caches, ...prepared.caches.map((leaf) => ({ leaf }))];
  pool.features = featuresInUse(pool.features, vdevs);
  writeLabels(ctx, host, pool);
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.vdev_add');
  ctx.emit('zfs.vdevs-added', { pool: pool.name, topLevels: topLevelSpecs(vdevs).length }, host);
  return DONE;
}
