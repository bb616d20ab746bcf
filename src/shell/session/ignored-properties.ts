/** Matches the ZFS `property=value` settings that the simulator stores without simulating their effect. */
import type { World } from '#simulator/cluster.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { liveTopLevels } from '#simulator/zfs/vdev/tree.ts';

const IGNORED_DATASET_SETTINGS =
  /^(?:share(?:nfs|smb)=(?!off$).*|snapdir=(?!hidden).*|snapdev=visible|volmode=none|(?:exec|overlay)=off|zoned=on|primarycache=(?!all).*|casesensitivity=insensitive)$/;

function poolSettings(pool: Pool): string[] {
  const hasSpecial = liveTopLevels(pool).some(({ allocationClass }) => allocationClass === 'special');
  const isIgnored = (setting: string) =>
    IGNORED_DATASET_SETTINGS.test(setting) || (hasSpecial && /^special_small_blocks=[1-9]/.test(setting));
  const settings = Object.entries(pool.content.datasets).flatMap(([dataset, { properties }]) =>
    Object.entries(properties)
      .map(([name, value]) => `${name}=${value}`)
      .filter(isIgnored)
      .map((setting) => `${dataset}: '${setting}'`),
  );
  // The simulator always behaves as with `failmode=wait`. Other values matter only once the pool is suspended.
  const { failmode = 'wait' } = pool.properties;
  return pool.isSuspended && failmode !== 'wait'
    ? [...settings, `${pool.name}: 'failmode=${failmode}'`]
    : settings;
}

/** Lists the properties set on a host's pools and datasets whose effect is not simulated. */
export function ignoredProperties(world: World, host: string): string[] {
  return importedPools(world, host).flatMap(poolSettings);
}
