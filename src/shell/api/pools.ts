/** Resource pools: the groups of guests and storages defined in `/etc/pve/user.cfg`. */
import type { World } from '#simulator/cluster.ts';
import { userConfigOf } from '../access/rows.ts';
import type { Pool } from '../access/user-config.ts';

export interface ResourcePool extends Pool {
  readonly name: string;
}

/** Lists the resource pools, sorted by name. */
export function poolsOf(world: World, host: string): readonly ResourcePool[] {
  return Object.entries(userConfigOf(world, host).pools)
    .map(([name, pool]) => ({ name, ...pool }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
