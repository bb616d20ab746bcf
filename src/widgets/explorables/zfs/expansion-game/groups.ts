/**
 * Groups the expansion game's disks for the pool drawing. The disks of a planned move are shown at their destination,
 * but their data moves only in a preview.
 */
import { contentsOf } from '../../../../course/models/expansion/contents.ts';
import { isVdevLost } from '../../../../course/models/expansion/failure.ts';
import type { Move } from '../../../../course/models/expansion/move.ts';
import { byName, type PoolVdev } from '../../../../course/models/expansion/pool.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { vdevName } from '../../../../simulator/zfs/planner/format.ts';
import type { DrawnDisk, DrawnGroup } from '../pool-drawing/parts.ts';
import { groupName, incomingDisksOf, NEW_VDEV, OUTSIDE, outgoingDisksOf } from './draft.ts';
import type { GameView } from './game-view.ts';
import { gameTexts } from './texts.ts';

function isTarget(move: Move | undefined, vdev: PoolVdev): boolean {
  if (!move || move.verb === 'add') return false;
  return vdevName(vdev) === move.target || vdev.disks.some(({ name }) => name === move.target);
}

function healthOf(vdev: PoolVdev, failed: readonly string[]): Pick<DrawnGroup, 'tone' | 'note'> {
  if (isVdevLost(vdev, failed)) return { tone: 'failed', note: 'UNAVAIL' };
  return vdev.disks.some(({ name }) => failed.includes(name)) ? { tone: 'degraded', note: 'DEGRADED' } : {};
}

export function groupsOf(
  lang: Lang,
  { position, pool, draft: { move }, failed = [], isPreview }: GameView,
): DrawnGroup[] {
  const text = gameTexts(lang);
  const states = {
    arriving: incomingDisksOf(move),
    leaving: outgoingDisksOf(move, position.pool.vdevs),
    failed,
  };
  const withState = (disk: DrawnDisk): DrawnDisk => ({
    ...disk,
    state: (['failed', 'arriving', 'leaving'] as const).find((state) => states[state].includes(disk.name)),
  });
  const placed = pool.free.filter(({ name }) => states.arriving.includes(name));
  const contents = contentsOf(pool);
  // A previewed `zpool add` stays in the slot for a new vdev, so that more disks can be added to it.
  const existing = pool.vdevs.filter(({ id }) => id < position.pool.nextId);
  const added = move?.verb === 'add' ? [...contents.slice(existing.length).flat(), ...placed] : [];
  const groups: DrawnGroup[] = [
    ...existing.map(
      (vdev, at): DrawnGroup => ({
        name: groupName(vdev),
        kind: 'vdev',
        title: vdev.layout.type === 'disk' ? text('single') : vdevName(vdev),
        note: isPreview && !position.pool.vdevs.includes(vdev) ? text('preview') : undefined,
        ...healthOf(vdev, failed),
        disks: [...(contents[at] ?? []), ...(isTarget(move, vdev) ? placed : [])],
        bay: { label: 'attach', description: text('bay.attach', { name: vdevName(vdev) }) },
      }),
    ),
    {
      name: NEW_VDEV.name,
      kind: 'new',
      title: text('newVdev'),
      disks: added,
      bay: { label: 'add', description: text('bay.add') },
    },
    {
      name: OUTSIDE.name,
      kind: 'free',
      title: text('spares'),
      disks: pool.free.filter((disk) => !placed.includes(disk)).sort(byName),
      bay: { label: 'detach / remove', description: text('bay.out') },
    },
  ];
  return groups.map((group) => ({ ...group, disks: group.disks.map(withState) }));
}
