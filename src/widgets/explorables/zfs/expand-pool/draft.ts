/**
 * Turns selecting and dragging in the pool tool's picture into the next move, which is one `zpool` command.
 */
import {
  type AddMove,
  type Move,
  typesFor,
  VDEV_TYPES,
  type VdevType,
} from '#course/models/expand-pool/move.ts';
import type { Pool, PoolVdev } from '#course/models/expand-pool/pool.ts';
import {
  type HasPurpose,
  isAuxiliary,
  isData,
  purposeOf,
  purposeProperty,
} from '#course/models/pool-setup/purpose.ts';
import { layoutKeyword, vdevName } from '#simulator/zfs/planner/format.ts';
import { isSamePart, type Part } from '../pool-drawing/parts.ts';

/** The player's current selection and the move that is planned but has not run yet. */
export interface Draft {
  /** The selection: any number of free disks, or one disk or vdev of the pool. */
  readonly selected: readonly Part[];
  /** The move that Run would make. */
  readonly move?: Move | undefined;
  /** True if the move replaced another planned move that had not run. */
  readonly isReplacement?: boolean;
  /** The reason why the last pick produced no move. */
  readonly notice?: 'select-first' | 'in-use' | 'run-first';
}

export const EMPTY_DRAFT: Draft = { selected: [] };

/** The drop target that adds disks as a new vdev. */
export const NEW_VDEV: Part = { kind: 'bay', name: 'new' };
/** The drop target that takes a disk or vdev out of the pool. */
export const OUTSIDE: Part = { kind: 'bay', name: 'free' };

/**
 * Returns a vdev's name in the drawing. Unlike the name in `zpool status`, it stays the same when a single disk
 * becomes a mirror. All cache disks share one group, and so do all spares.
 */
export const groupName = (vdev: PoolVdev): string =>
  isAuxiliary(vdev) ? purposeOf(vdev) : `vdev-${vdev.id}`;

export function vdevAt({ vdevs }: Pool, { name }: Part): PoolVdev | undefined {
  return vdevs.find((vdev) => groupName(vdev) === name || vdev.disks.some((disk) => disk.name === name));
}

const isFree = ({ free }: Pool, part: Part): boolean => free.some(({ name }) => name === part.name);

const additionOf = ({ move }: Draft): AddMove | undefined => (move?.verb === 'add' ? move : undefined);

export function incomingDisksOf(move: Move | undefined): readonly string[] {
  if (move?.verb === 'add') return move.disks;
  return move && 'disk' in move ? [move.disk] : [];
}

export function outgoingDisksOf(move: Move | undefined, vdevs: readonly PoolVdev[]): readonly string[] {
  if (!move || move.verb === 'add' || move.verb === 'attach' || move.verb === 'online') return [];
  return vdevs.find((vdev) => vdevName(vdev) === move.target)?.disks.map(({ name }) => name) ?? [move.target];
}

/** Whether the planned move already involves this disk. */
function isMoving({ vdevs }: Pool, { move }: Draft, { name }: Part): boolean {
  return [...incomingDisksOf(move), ...outgoingDisksOf(move, vdevs)].includes(name);
}

/**
 * Suggests the type of a new vdev: the pool's RAIDZ level if there are enough disks, else a mirror or a single disk.
 * Any other role is mirrored if ZFS allows it.
 */
export function suggestType({ vdevs }: Pick<Pool, 'vdevs'>, vdev: HasPurpose, count: number): VdevType {
  if (!isData(vdev)) return count > 1 && typesFor(vdev).includes('mirror') ? 'mirror' : 'stripe';
  const raidz = vdevs.find(({ layout }) => layout.type === 'raidz' && count >= layout.parity + 2);
  return (
    VDEV_TYPES.find((type) => raidz && type === layoutKeyword(raidz.layout)) ??
    (count > 1 ? 'mirror' : 'stripe')
  );
}

function withDisks(pool: Pool, addition: AddMove | undefined, disks: readonly string[]): AddMove | undefined {
  if (disks.length === 0) return undefined;
  const hasCustomType = addition && addition.type !== suggestType(pool, addition, addition.disks.length);
  return {
    verb: 'add',
    ...purposeProperty(addition ?? {}),
    type: hasCustomType ? addition.type : suggestType(pool, addition ?? {}, disks.length),
    disks,
    isForced: false,
  };
}

function moveForFreeDisk(pool: Pool, draft: Draft, disk: string, place: Part): Move | undefined {
  const addition = additionOf(draft);
  if (place.name === NEW_VDEV.name || addition?.disks.includes(place.name))
    return withDisks(pool, addition, [
      ...new Set([...(addition?.disks ?? []), ...draft.selected.map(({ name }) => name)]),
    ]);
  const vdev = vdevAt(pool, place);
  if (!vdev) return undefined;
  if (place.kind === 'disk') return { verb: 'replace', target: place.name, disk };
  // zpool attaches to a RAIDZ by its name, and to a mirror by one of its disks.
  const target = vdev.layout.type === 'mirror' ? (vdev.disks[0]?.name ?? '') : vdevName(vdev);
  return { verb: 'attach', target, disk };
}

/**
 * Returns the move that picking this target would plan. Of several selected disks, attach and replace take the last.
 */
export function moveTo(pool: Pool, draft: Draft, place: Part): Move | undefined {
  const selectedPart = draft.selected.at(-1);
  if (!selectedPart) return undefined;
  const vdev = vdevAt(pool, selectedPart);
  if (!vdev) return moveForFreeDisk(pool, draft, selectedPart.name, place);
  const other = place.kind === 'disk' ? vdevAt(pool, place) : undefined;
  if (vdev.purpose === 'spare' && other && !isAuxiliary(other))
    return { verb: 'replace', target: place.name, disk: selectedPart.name };
  if (selectedPart.kind === 'disk' && isFree(pool, place))
    return { verb: 'replace', target: selectedPart.name, disk: place.name };
  if (place.name !== OUTSIDE.name) return undefined;
  const isMember = selectedPart.kind === 'disk' && vdev.layout.type !== 'disk';
  return isMember
    ? { verb: 'detach', target: selectedPart.name }
    : { verb: 'remove', target: vdevName(vdev) };
}

/**
 * Selects a part. The planned move stays until another replaces it, so that the drop targets do not shift under the
 * pointer.
 */
function select(pool: Pool, { selected, move }: Draft, part: Part): Draft {
  return { selected: [...selected.filter((other) => isFree(pool, part) && isFree(pool, other)), part], move };
}

function plan(draft: Draft, move: Move): Draft {
  const isContinued = move.verb === 'add' && additionOf(draft);
  return { selected: [], move, isReplacement: draft.move !== undefined && !isContinued };
}

/** Clears the selection and removes its disks from the planned move. */
function putBack(pool: Pool, draft: Draft): Draft {
  const names = draft.selected.filter((part) => isMoving(pool, draft, part)).map(({ name }) => name);
  if (names.length === 0) return { selected: [], move: draft.move };
  const addition = additionOf(draft);
  return {
    selected: [],
    move: withDisks(pool, addition, addition?.disks.filter((name) => !names.includes(name)) ?? []),
  };
}

const withInUseNotice = (pool: Pool, draft: Draft, selectedPart: Part): Draft => ({
  ...draft,
  notice: isMoving(pool, draft, selectedPart) ? 'run-first' : 'in-use',
});

/** Handles a click, a tap or Enter on a part of the drawing. */
export function pick(pool: Pool, draft: Draft, part: Part): Draft {
  const others = draft.selected.filter((other) => !isSamePart(other, part));
  if (others.length < draft.selected.length) return { selected: others, move: draft.move };
  const move = moveTo(pool, draft, part);
  if (move) return plan(draft, move);
  if (part.kind !== 'bay') return select(pool, draft, part);
  const [selectedPart] = others;
  if (!selectedPart) return { ...draft, notice: 'select-first' };
  return isFree(pool, selectedPart) ? putBack(pool, draft) : withInUseNotice(pool, draft, selectedPart);
}

/** Starts a drag. Dragging a selected disk takes the whole selection along. */
export function grab(pool: Pool, draft: Draft, part: Part): Draft {
  const isSelected = draft.selected.some((other) => isSamePart(other, part));
  const selected = isSelected ? draft.selected.filter((other) => !isSamePart(other, part)) : [];
  return select(pool, { ...draft, selected }, part);
}

/** Ends a drag. Plans the move that dropping on `target` stands for, if there is one. */
export function drop(pool: Pool, draft: Draft, dragged: Part, target: Part = OUTSIDE): Draft {
  const source = vdevAt(pool, dragged);
  const move = moveTo(pool, draft, source && isFree(pool, target) ? OUTSIDE : target);
  if (move) return plan(draft, move);
  if (target.name !== dragged.name && isMoving(pool, draft, target)) return { ...draft, notice: 'run-first' };
  return !source || source === vdevAt(pool, target)
    ? putBack(pool, draft)
    : withInUseNotice(pool, draft, dragged);
}
