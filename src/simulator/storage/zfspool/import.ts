/** Imports the pools of ZFS storages automatically, as Proxmox VE does (`ZFSPoolPlugin::activate_storage`). */

import { isUnitActive } from '../../os/units.ts';
import { mountPool } from '../../zfs/dataset/mount.ts';
import { importPool } from '../../zfs/pool/import.ts';
import { findImportable } from '../../zfs/pool/import-search.ts';
import { poolNameOf } from '../../zfs/pool-state.ts';
import { isForNode, storagesOf } from '../config.ts';
import type { StorageContext } from '../plugin.ts';
import type { StorageWorld } from '../types.ts';

declare module '../../kernel/types.ts' {
  interface TimerMap {
    /** pvestatd activates the storages of its node. */
    'storage.activation-due': { host: string };
  }
}

/** The interval of pvestatd. */
export const INTERVAL_MS = 10_000;

/** Pools on the host's disks that an enabled storage needs and that are not imported. */
function awaitedPools(world: StorageWorld, host: string): readonly string[] {
  const idle = Object.values(world.zfs[host]?.pools ?? {}).filter(
    ({ isLoaded, state }) => !isLoaded && state !== 'destroyed',
  );
  if (idle.length === 0) return [];
  const needed = storagesOf(world, host)
    .filter((storage) => storage.type === 'zfspool' && !storage.isDisabled && isForNode(storage, host))
    .map(({ properties }) => poolNameOf(properties.pool ?? ''));
  return idle.map(({ name }) => name).filter((name) => needed.includes(name));
}

/** Imports each pool that an enabled storage needs, like `zpool import -d /dev/disk/by-id/ -o cachefile=none POOL`. */
export function importStoragePools(ctx: StorageContext, host: string): void {
  for (const name of awaitedPools(ctx.world, host)) {
    const [found, namesake] = findImportable(ctx.world, host, ['/dev/disk/by-id']).filter(
      ({ pool, isDestroyed }) => pool.name === name && !isDestroyed,
    );
    if (!found || namesake) continue;
    const result = importPool(ctx, host, found, {
      isForced: false,
      mayMissLogs: false,
      isReadOnly: false,
      isRewinding: false,
      properties: { cachefile: 'none' },
    });
    if (result.ok) mountPool(ctx, host, result.pool);
  }
}

/** Schedules pvestatd's next attempt. Call it when a pool may have become importable. */
export function planActivation(ctx: StorageContext, host: string): void {
  if (awaitedPools(ctx.world, host).length > 0) ctx.schedule(INTERVAL_MS, 'storage.activation-due', { host });
}

/** Performs pvestatd's scheduled import attempt, if the daemon is running. */
export function activateByDaemon(ctx: StorageContext, host: string): void {
  if (isUnitActive(ctx.world, host, 'pvestatd')) importStoragePools(ctx, host);
}
