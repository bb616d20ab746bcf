/** Builds the items for disks and pools, with their status, for both the cluster picture and the pool picture. */
import type { DrawnDisk, DrawnPool, HostUnit } from '#course/models/faults/parts.ts';
import type { DiskGroup, Item, Tone } from '../view.ts';
import { type Context, isPowered, itemOf } from './context.ts';

const ZFS_TONES: Readonly<Record<string, Tone>> = {
  ONLINE: 'healthy',
  DEGRADED: 'degraded',
  OFFLINE: 'unknown',
  SUSPENDED: 'blocked',
};

export function zfsTone(state: string): Tone {
  return ZFS_TONES[state] ?? 'failed';
}

/** Returns the status for a disk's hardware fault, if it has one, whether or not ZFS or Ceph has noticed it. */
export function diskFault(
  { world, text }: Context,
  { host = '', name }: DrawnDisk,
): Pick<Item, 'tone' | 'status'> | undefined {
  const disk = world.hardware.hosts[host]?.disks.find(({ device }) => device === name);
  if (disk?.isPulled) return { tone: 'failed', status: text('disk.pulled') };
  if (disk?.readErrorPercent || disk?.writeErrorPercent)
    return { tone: 'degraded', status: text('disk.errors') };
  return disk?.slowMs ? { tone: 'degraded', status: text('disk.slow') } : undefined;
}

function diskItem(context: Context, disk: DrawnDisk, tone: Tone, status: string): Item {
  if (context.conceal) return itemOf(context, disk, 'unknown', context.text('hidden'));
  const item = isPowered(context, disk.host)
    ? itemOf(context, disk, tone, status)
    : itemOf(context, disk, 'unknown', context.text('host.off'));
  return item.tone === 'failed' ? item : { ...item, ...diskFault(context, disk) };
}

export function poolItem(context: Context, pool: DrawnPool): Item {
  if (context.conceal) return itemOf(context, pool, 'unknown', context.text('hidden'));
  const { state, harms: failureModes } = pool;
  if (state === undefined) return itemOf(context, pool, 'unknown', context.text('pool.notImported'));
  const isFull = state === 'ONLINE' && failureModes.some(({ isDone: isInEffect }) => isInEffect);
  return isFull
    ? itemOf(context, pool, 'failed', context.text('pool.full'))
    : itemOf(context, pool, zfsTone(state), state);
}

/** Disks outside any ZFS pool: Ceph's OSDs, and the rest. */
export function otherDisks(
  context: Context,
  disks: readonly DrawnDisk[],
): Record<'osds' | 'unused', readonly Item[]> {
  const allOsds = Object.values(context.world.ceph).flatMap((cluster) => cluster.osds);
  const osds: Item[] = [];
  const unused: Item[] = [];
  for (const disk of disks) {
    const osd = allOsds.find(({ host, device }) => host === disk.host && device === disk.name);
    if (!osd) {
      unused.push(diskItem(context, disk, 'unknown', context.text('disk.unused')));
      continue;
    }
    const tone = osd.isIn && !osd.isRecovering ? 'healthy' : 'degraded';
    const status = `osd.${osd.id} ${osd.isUp ? 'up' : 'down'}/${osd.isIn ? 'in' : 'out'}`;
    osds.push(diskItem(context, disk, osd.isUp ? tone : 'failed', status));
  }
  return { osds, unused };
}

/** The disks drawn inside a node. An unused disk appears only when it is broken, so that it can be repaired. */
export function diskGroups(context: Context, unit: HostUnit): readonly DiskGroup[] {
  const { osds, unused } = otherDisks(context, unit.disks);
  const groups: DiskGroup[] = unit.pools.map((pool) => ({
    pool: poolItem(context, pool),
    label: pool.label,
    disks: pool.disks.map((disk) =>
      diskItem(context, disk, zfsTone(disk.note ?? 'ONLINE'), disk.note ?? 'ONLINE'),
    ),
  }));
  if (osds.length > 0) groups.push({ label: 'Ceph', disks: osds });
  const broken = unused.filter(({ tone }) => tone !== 'unknown');
  if (broken.length > 0) groups.push({ label: context.text('disk.unused'), disks: broken });
  if (groups.length > 0 || unused.length === 0) return groups;
  return [{ label: context.text('disk.unusedCount', { count: unused.length }), disks: [] }];
}
