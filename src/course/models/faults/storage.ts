/** A host's disks, grouped by pool. Loaded together with the simulator. */
import type { World } from '#simulator/cluster.ts';
import type { Disk, Host } from '#simulator/hardware/types.ts';
import { isLeafOnDisk } from '#simulator/zfs/pool/event-daemon.ts';
import { isFullPool } from '#simulator/zfs/space/full-pool.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { poolLeaves } from '#simulator/zfs/vdev/tree.ts';
import { poolStateName } from '#simulator/zfs/views/pool-tree.ts';
import type { DrawnDisk, DrawnPool, HostUnit } from './parts.ts';

function drawnDisk(host: string, disk: Disk, note: string | undefined): DrawnDisk {
  const { device, isPulled = false, readErrorPercent = 0, writeErrorPercent = 0 } = disk;
  return {
    kind: 'disk',
    host,
    name: device,
    label: device,
    harms: [
      { kind: 'disk', name: device, isDone: isPulled },
      { kind: 'errors', name: device, isDone: readErrorPercent + writeErrorPercent > 0 },
    ],
    ...(note === undefined ? {} : { note }),
  };
}

/** The label of a disk that Ceph uses: `OSD 0`. */
function osdNote({ ceph }: World, host: string, { device }: Disk): string | undefined {
  const osds = Object.values(ceph).flatMap((cluster) => cluster.osds);
  const osd = osds.find((one) => one.host === host && one.device === device);
  return osd && `OSD ${osd.id}`;
}

function drawnPool(world: World, { name: host, disks }: Host, pool: Pool): DrawnPool {
  const leaves = [...poolLeaves(pool), ...[...pool.caches, ...pool.spares].map(({ leaf }) => leaf)];
  const members = disks.flatMap((disk): DrawnDisk[] => {
    const leaf = leaves.find((one) => isLeafOnDisk(world, host, one, disk.device));
    if (!leaf) return [];
    return [drawnDisk(host, disk, leaf.state === 'online' ? undefined : leaf.state.toUpperCase())];
  });
  return {
    kind: 'pool',
    host,
    name: pool.name,
    label: pool.name,
    harms: pool.isLoaded ? [{ kind: 'space', name: pool.name, isDone: isFullPool(pool) }] : [],
    ...(pool.isLoaded ? { state: poolStateName(pool) } : {}),
    disks: members,
  };
}

/** Pools with their disks, and the disks that are in none. */
export function storageOf(world: World, host: Host): Pick<HostUnit, 'pools' | 'disks'> {
  const pools = Object.values(world.zfs[host.name]?.pools ?? {})
    .filter(({ state }) => state === 'active')
    .map((pool) => drawnPool(world, host, pool));
  const taken = new Set(pools.flatMap(({ disks }) => disks.map(({ name }) => name)));
  const free = host.disks.filter(({ device }) => !taken.has(device));
  return { pools, disks: free.map((disk) => drawnDisk(host.name, disk, osdNote(world, host.name, disk))) };
}
