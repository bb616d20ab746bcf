/** The state in which a failed disk leaves its ZFS pools. */
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import type { Inventory, Pool, Vdev } from '../inventory.ts';
import { physicalName } from '../resolve/names.ts';
import type { Failure, Impact } from './types.ts';

function toleranceOf({ type, disks }: Vdev): number {
  if (type === 'disk' || type === 'mirror') return toleratedFailures({ type }, disks.length);
  return Number(type.at(-1));
}

function stateAfter({ vdevs, state, assumed, isResilvering, isCut }: Pool, disk: string | undefined): string {
  if (state !== undefined && state !== 'DEGRADED') return state;
  if (assumed === 'mirror') return 'UNKNOWN';
  const members = vdevs
    .filter((vdev) => vdev.class !== 'cache' && vdev.class !== 'spare')
    .map((vdev) => {
      const lost = vdev.disks.filter(({ name, isFailed }) => isFailed || physicalName(name) === disk).length;
      return { lost, margin: vdev.class === 'log' ? Infinity : toleranceOf(vdev) - lost };
    })
    .filter(({ lost }) => lost > 0);
  const isLost = members.some(({ margin }) => margin < 0);
  // The rows that are cut off may hold a further copy of a mirror, or a further failed disk of a RAIDZ.
  const last = isCut && (state || isResilvering) ? vdevs.at(-1) : undefined;
  const isOpen = isLost ? last?.type === 'mirror' : /raid/.test(last?.type ?? '');
  if (isOpen && last?.disks.some(({ name }) => physicalName(name) === disk)) return 'UNKNOWN';
  if (isLost) return 'SUSPENDED';
  // The pool may already lack redundancy without the pasted output showing in which vdev.
  const all = vdevs.flatMap(({ disks }) => disks);
  const isUnexplained =
    state === 'DEGRADED' && !all.some((each) => each.replaces !== undefined || each.isResilvering);
  const hasHiddenLoss = isUnexplained && !all.some(({ isFailed }) => isFailed);
  if (hasHiddenLoss && members.some(({ margin }) => margin === 0)) return 'UNKNOWN';
  // Any number of disks may still be empty if the output does not show which ones a resilver is filling.
  const hasHiddenResilver = isResilvering && !all.some((each) => each.isResilvering);
  if (hasHiddenResilver && members.some(({ margin }) => margin < Infinity)) return 'UNKNOWN';
  return members.length > 0 ? 'DEGRADED' : (state ?? 'ONLINE');
}

export function poolImpact({ pools }: Inventory, failure: Failure): Impact['pools'] {
  return pools
    .filter(({ node, name }) => node === failure.node && failure.pools?.includes(name))
    .map((pool) => ({ name: pool.name, state: stateAfter(pool, failure.disks?.[0]) }));
}
