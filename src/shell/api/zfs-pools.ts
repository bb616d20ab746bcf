import type { World } from '#simulator/cluster.ts';
import { findPoolProperty } from '#simulator/zfs/pool-properties.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { poolStateName } from '#simulator/zfs/views/pool-tree.ts';
import { poolValue } from '#simulator/zfs/views/pool-values.ts';

/** A row of `/nodes/NODE/disks/zfs`, with the pool's values from `zpool list -p`. Sizes are in bytes. */
export type ZfsPoolRow = {
  readonly name: string;
  readonly size: number;
  readonly alloc: number;
  readonly free: number;
  /** Fragmentation in percent. */
  readonly frag: number;
  /** The dedup ratio, such as `1.00`. */
  readonly dedup: number;
  readonly health: string;
};

function numberOf(pool: Pool, name: string): number {
  const property = findPoolProperty(name);
  const value = property === undefined ? undefined : poolValue(pool, property).value;
  if (value === undefined) return 0;
  if (value.kind === 'ratio') return value.hundredths / 100;
  return value.kind === 'number' || value.kind === 'percent' ? (value.value ?? 0) : 0;
}

/** Lists a node's imported pools, ordered by name. */
export function zfsPoolRows(world: World, node: string): ZfsPoolRow[] {
  return importedPools(world, node).map((pool) => ({
    name: pool.name,
    size: numberOf(pool, 'size'),
    alloc: numberOf(pool, 'allocated'),
    free: numberOf(pool, 'free'),
    frag: numberOf(pool, 'fragmentation'),
    dedup: numberOf(pool, 'dedupratio'),
    health: poolStateName(pool),
  }));
}

const CONTAINER_VOLUME = /\/(?:subvol|basevol)-\d+-[^/]+$/;

/** `/nodes/NODE/scan/zfs`: the pools and file systems that can back a storage. */
export function zfsScan(world: World, node: string): string[] {
  return Object.values(world.zfs[node]?.pools ?? {})
    .flatMap(({ content }) => Object.entries(content.datasets))
    .flatMap(([name, { type }]) => (type === 'filesystem' && !CONTAINER_VOLUME.test(name) ? [name] : []))
    .sort();
}
