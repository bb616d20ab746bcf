/**
 * Groups the pool tool's disks for the pool drawing. The disks of a planned move are shown at their destination,
 * but their data moves only in a preview.
 */
import { contentsOf } from '#course/models/expand-pool/contents.ts';
import { isVdevLost } from '#course/models/expand-pool/failure.ts';
import type { Move } from '#course/models/expand-pool/move.ts';
import { byName, type PoolVdev } from '#course/models/expand-pool/pool.ts';
import { takeoversOf } from '#course/models/expand-pool/spares.ts';
import {
  byPurpose,
  isAuxiliary,
  isData,
  purposeOf,
  purposeProperty,
} from '#course/models/pool-setup/purpose.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import type { Lang } from '../../../authoring.ts';
import type { DrawnDisk, DrawnGroup, Part } from '../pool-drawing/parts.ts';
import { groupName, incomingDisksOf, NEW_VDEV, OUTSIDE, outgoingDisksOf, vdevAt } from './draft.ts';
import type { GameView } from './game-view.ts';
import { toolTexts } from './texts.ts';

/** The states of a disk, the most important first. */
const STATES = ['failed', 'standing-in', 'arriving', 'leaving'] as const;

function isTarget(move: Move | undefined, vdev: PoolVdev): boolean {
  if (!move || move.verb === 'add') return false;
  return vdevName(vdev) === move.target || vdev.disks.some(({ name }) => name === move.target);
}

function healthOf(vdevs: readonly PoolVdev[], failed: readonly string[]): Pick<DrawnGroup, 'tone' | 'note'> {
  const [vdev] = vdevs;
  if (!vdev || !vdevs.some(({ disks }) => disks.some(({ name }) => failed.includes(name)))) return {};
  if (isAuxiliary(vdev)) return { tone: 'degraded' };
  return isVdevLost(vdev, failed)
    ? { tone: 'failed', note: 'UNAVAIL' }
    : { tone: 'degraded', note: 'DEGRADED' };
}

/** The group's heading: the vdev's name, after the keyword of its role. */
function titleOf(lang: Lang, vdev: PoolVdev): string {
  const isSingle = vdev.layout.type === 'disk';
  if (isData(vdev)) return isSingle ? toolTexts(lang)('single') : vdevName(vdev);
  return isSingle ? purposeOf(vdev) : `${purposeOf(vdev)} ${vdevName(vdev)}`;
}

export function groupsOf(lang: Lang, view: GameView): DrawnGroup[] {
  const { position, pool, change, attempts, draft, failed = [], isPreview } = view;
  const { move } = draft;
  const text = toolTexts(lang);
  const moves = move ? [move] : isPreview ? attempts.map((attempt) => attempt.move) : [];
  const states = {
    arriving: moves.flatMap(incomingDisksOf),
    leaving: moves.flatMap((one) => outgoingDisksOf(one, position.pool.vdevs)),
    'standing-in': takeoversOf(pool, failed).map(({ spare }) => spare),
    failed,
  };
  // The places to which a disk can go appear once the reader has picked one up.
  const hasBays = position.goal !== undefined || draft.selected.length > 0 || move?.verb === 'add';
  const bay = (label: string, description: string): DrawnGroup['bay'] =>
    hasBays ? { label, description } : undefined;
  const withState = (disk: DrawnDisk): DrawnDisk => ({
    ...disk,
    state: STATES.find((state) => states[state].includes(disk.name)),
  });
  const placed = pool.free.filter(({ name }) => states.arriving.includes(name));
  const contents = contentsOf(pool);
  const disksOf = (vdev: PoolVdev): DrawnDisk[] => [
    ...(contents[pool.vdevs.indexOf(vdev)] ?? []),
    ...(isTarget(move, vdev) ? placed : []),
  ];
  // A previewed `zpool add` stays in the slot for a new vdev, so that more disks can be added to it.
  const addition = move?.verb === 'add' ? move : undefined;
  const existing = pool.vdevs.slice(0, addition && position.pool.vdevs.length).sort(byPurpose);
  const groupOf = (vdev: PoolVdev): DrawnGroup[] => {
    const members = existing.filter((other) => groupName(other) === groupName(vdev));
    if (members[0] !== vdev) return [];
    return [
      {
        name: groupName(vdev),
        kind: 'vdev',
        ...purposeProperty(vdev),
        title: titleOf(lang, vdev),
        ...healthOf(members, failed),
        disks: members.flatMap(disksOf),
        bay: isAuxiliary(vdev) ? undefined : bay('attach', text('bay.attach', { name: vdevName(vdev) })),
      },
    ];
  };
  // A chosen change shows only the free disks that it takes out of the pool without a replacement.
  const isShown = (disk: DrawnDisk): boolean =>
    change ? states.arriving.length === 0 && states.leaving.includes(disk.name) : !placed.includes(disk);
  const canLeave = (part: Part): boolean =>
    !!vdevAt(position.pool, part) || states.arriving.includes(part.name);
  const groups: DrawnGroup[] = [
    ...existing.flatMap(groupOf),
    {
      name: NEW_VDEV.name,
      kind: 'new',
      ...purposeProperty(addition ?? {}),
      title: text('newVdev'),
      disks: addition ? [...contents.slice(existing.length).flat(), ...placed] : [],
      bay: bay('add', text('bay.add')),
    },
    {
      name: OUTSIDE.name,
      kind: 'free',
      title: text('spares'),
      disks: pool.free.filter(isShown).sort(byName),
      bay:
        position.goal || draft.selected.some(canLeave) ? bay('detach / remove', text('bay.out')) : undefined,
    },
  ];
  return groups
    .filter((group) => group.disks.length > 0 || group.bay)
    .map((group) => ({ ...group, disks: group.disks.map(withState) }));
}
