/** Builds the view model of the pool picture: one host's ZFS pools with their vdevs, disks and running scans. */

import { type DrawnPool, keyOf } from '#course/models/faults/parts.ts';
import { storageOf } from '#course/models/faults/storage.ts';
import { type Lang, separators } from '#i18n/language.ts';
import type { World } from '#simulator/cluster.ts';
import { bytesText } from '#simulator/os/format.ts';
import { isLeafOnDisk } from '#simulator/zfs/pool/event-daemon.ts';
import { doneBytesAt } from '#simulator/zfs/progress.ts';
import { poolRawSpace } from '#simulator/zfs/space/space.ts';
import type { Pool, Progress } from '#simulator/zfs/types.ts';
import { pathName, vdevName } from '#simulator/zfs/vdev/names.ts';
import type { LeafVdev } from '#simulator/zfs/vdev/types.ts';
import { poolTree, stateName, type VdevView } from '#simulator/zfs/views/pool-tree.ts';
import type { PoolDisk, PoolItem, PoolView, VdevItem } from '../view.ts';
import { type Context, createContext } from './context.ts';
import { diskFault, otherDisks, poolItem, zfsTone } from './disks.ts';

/** The pool usage at which the bar turns into a warning, because the course advises taking action from there on. */
const FILL_WARNING_PERCENT = 80;

interface PoolContext extends Context {
  readonly host: string;
  readonly pool: Pool;
  readonly part: DrawnPool;
}

function sizeText({ lang }: Context, bytes: number): string {
  return bytesText(bytes, 1).replace('.', separators[lang].decimal).replace(' ', '\u00a0');
}

function leafItem(context: PoolContext, leaf: LeafVdev, state: string): PoolDisk {
  const { world, host, pool, part, conceal } = context;
  const disk = part.disks.find(({ name }) => isLeafOnDisk(world, host, leaf, name));
  const fault = disk && !conceal ? diskFault(context, disk) : undefined;
  const label = pathName(leaf);
  const errors = Object.entries({
    READ: leaf.errors.read,
    WRITE: leaf.errors.write,
    CKSUM: leaf.errors.checksum,
  })
    .filter(([, count]) => count > 0 && !conceal)
    .map(([column, count]) => `${column} ${count}`);
  const tone = state === 'ONLINE' && (fault || errors.length > 0) ? 'degraded' : zfsTone(state);
  return {
    key: disk ? keyOf(disk) : leaf.path,
    canFail: disk !== undefined,
    label,
    name: `${host}, ${label}`,
    ...(pool.isLoaded && !conceal
      ? { tone, status: state }
      : { tone: 'unknown', status: conceal ? context.text('hidden') : '–' }),
    notes: [...(fault ? [fault.status] : []), ...errors],
  };
}

/** Lists the disks of a vdev. A disk inside a `replacing` or `spare` vdev gets that vdev's name as a note. */
function leaves(context: PoolContext, view: VdevView, notes: readonly string[] = []): readonly PoolDisk[] {
  const { vdev } = view;
  if (vdev.type !== 'leaf')
    return view.children.flatMap((child) =>
      leaves(context, child, view.top ? [] : [vdevName(vdev, view.place)]),
    );
  const item = leafItem(context, vdev, stateName(view.health));
  if (context.conceal) return [item];
  if (view.isResilvering) return [{ ...item, tone: 'degraded', notes: [...item.notes, 'resilvering'] }];
  return [{ ...item, notes: [...item.notes, ...notes] }];
}

function vdevItem(context: PoolContext, role: string, view: VdevView): VdevItem {
  const isSingle = view.vdev.type === 'leaf';
  const name = isSingle ? context.text('pool.single') : vdevName(view.vdev, view.place);
  const status = stateName(view.health);
  return {
    label: role === 'normal' ? name : `${role} · ${name}`,
    ...(isSingle || context.conceal || !context.pool.isLoaded
      ? {}
      : { health: { status, tone: zfsTone(status) } }),
    disks: leaves(context, view),
  };
}

function vdevs(context: PoolContext): readonly VdevItem[] {
  const tree = poolTree(context.world, context.host, context.pool);
  const spares = tree.spares.map(({ leaf, health, isInUse }) => {
    const item = leafItem(context, leaf, stateName(health));
    return item.status === 'ONLINE' ? { ...item, status: isInUse ? 'INUSE' : 'AVAIL' } : item;
  });
  return [
    ...Object.entries(tree.vdevs).flatMap(([role, views]) =>
      views.map((view) => vdevItem(context, role, view)),
    ),
    { label: 'cache', disks: tree.caches.flatMap((view) => leaves(context, view)) },
    { label: 'spares', disks: spares },
  ].filter(({ disks }) => disks.length > 0);
}

function progressBars({ world, text, pool }: PoolContext): PoolItem['bars'] {
  const bar = (
    kind: 'scrub' | 'resilver' | 'removal' | 'expansion',
    work?: { state: string; progress: Progress },
  ): PoolItem['bars'] => {
    if (work?.state !== 'running' && work?.state !== 'paused') return [];
    const percent = Math.floor(
      (100 * doneBytesAt(work.progress, world.kernel.nowMs)) / (work.progress.totalBytes || 1),
    );
    const label = text(`pool.${work.state}`, { work: text(`pool.${kind}`), percent });
    return [{ label, percent, tone: kind === 'resilver' ? 'degraded' : 'healthy' }];
  };
  return [
    ...(pool.scan ? bar(pool.scan.function, pool.scan) : []),
    ...(pool.rebuilds ?? []).flatMap((rebuild) => bar('resilver', rebuild)),
    ...bar('removal', pool.removal),
    ...bar('expansion', pool.expansion),
  ];
}

function barsAndNotes(context: PoolContext): Pick<PoolItem, 'bars' | 'notes'> {
  const { pool, text, conceal } = context;
  if (!pool.isLoaded) return { bars: [], notes: [] };
  if (conceal) return { bars: progressBars(context), notes: [] };
  const { capacity: percent, sizeBytes } = poolRawSpace(pool);
  const label = text('pool.fill', { percent, size: sizeText(context, sizeBytes) });
  const { scan, errorLog } = pool;
  const count = errorLog.last.length + errorLog.scrub.length;
  return {
    bars: [
      { label, percent, tone: percent < FILL_WARNING_PERCENT ? 'unknown' : 'degraded' },
      ...progressBars(context),
    ],
    notes: [
      ...(scan?.state === 'finished'
        ? [text(`pool.${scan.function}Done`, { size: sizeText(context, scan.repairedBytes) })]
        : []),
      ...(count > 0 ? [text('pool.dataErrors', { count })] : []),
    ],
  };
}

export function poolView(world: World, host: string, lang: Lang, conceal = false): PoolView {
  const machine = world.hardware.hosts[host];
  if (!machine) return { pools: [], otherDisks: [] };
  const context = createContext(world, lang, conceal);
  const storage = storageOf(world, machine);
  const active = Object.values(world.zfs[host]?.pools ?? {}).filter(({ state }) => state === 'active');
  const { osds, unused } = otherDisks(context, storage.disks);
  const sizes = new Map(machine.disks.map(({ device, sizeBytes }) => [device, sizeText(context, sizeBytes)]));
  const sized = unused.map((disk) =>
    disk.tone === 'unknown' ? { ...disk, status: sizes.get(disk.label) ?? disk.status } : disk,
  );
  return {
    pools: storage.pools.flatMap((part, index) => {
      const pool = active[index];
      if (!pool) return [];
      const poolContext = { ...context, host, pool, part };
      return [{ ...poolItem(context, part), ...barsAndNotes(poolContext), vdevs: vdevs(poolContext) }];
    }),
    otherDisks: [
      { label: 'Ceph', disks: osds },
      { label: context.text('pool.unused'), disks: sized },
    ]
      .filter(({ disks }) => disks.length > 0)
      .map(({ label, disks }) => ({
        label,
        disks: disks.map((disk) => ({ ...disk, canFail: true, notes: [] })),
      })),
  };
}
