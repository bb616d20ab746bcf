/**
 * Lists the operations that OpenZFS allows on a pool layout, and why it refuses the others. Data, faults and sizes
 * are not considered.
 */
import { isAtLeast } from './features.ts';
import type { OpenZfsVersion } from './types.ts';
import type { Layout } from './vdev/layout.ts';

/** A top-level vdev for data. */
export interface VdevShape {
  readonly layout: Layout;
  readonly disks: number;
  readonly ashift: number;
}

export type MoveKind = 'attach' | 'detach' | 'add' | 'replace' | 'remove';

/** The reason why an operation is refused. The rule names match those of the simulated `zpool` commands. */
export type MoveRefusal =
  /** The vdev is not a mirror, a single disk or an expandable raidz. */
  | { readonly rule: 'attach.not-attachable' }
  /** This version cannot expand a raidz vdev. `since` is the first that can. */
  | { readonly rule: 'attach.expansion-unknown'; readonly since: OpenZfsVersion }
  | { readonly rule: 'detach.not-mirrored' }
  | { readonly rule: 'add.version'; readonly since: OpenZfsVersion }
  | { readonly rule: 'remove.version'; readonly since: OpenZfsVersion }
  /** No other vdev could take the data. */
  | { readonly rule: 'remove.last' }
  | { readonly rule: 'remove.raidz-present' }
  | { readonly rule: 'remove.ashift-differs' };

/** A `zpool` operation on one vdev, and whether it is allowed. */
export interface Move {
  readonly kind: MoveKind;
  /** Index of the vdev in the pool. For `add`, the vdev whose layout is copied. */
  readonly vdev: number;
  /** Why the operation is refused; absent if it is allowed. */
  readonly refusal?: MoveRefusal;
  /** Whether another operation can undo this one. */
  readonly isReversible: boolean;
}

/** The earliest simulated version that supports each feature. */
const SINCE = { removal: '0.8', draid: '2.1', expansion: '2.3' } as const satisfies Record<
  string,
  OpenZfsVersion
>;

export function attachRefusal({ layout }: VdevShape, version: OpenZfsVersion): MoveRefusal | undefined {
  if (layout.type === 'draid') return { rule: 'attach.not-attachable' };
  if (layout.type !== 'raidz' || isAtLeast(version, SINCE.expansion)) return undefined;
  return { rule: 'attach.expansion-unknown', since: SINCE.expansion };
}

function detachRefusal({ layout }: VdevShape): MoveRefusal | undefined {
  return layout.type === 'mirror' ? undefined : { rule: 'detach.not-mirrored' };
}

/** Returns a refusal if this OpenZFS version cannot create a vdev with this layout. */
export function addRefusal(layout: Layout, version: OpenZfsVersion): MoveRefusal | undefined {
  return layout.type === 'draid' && !isAtLeast(version, SINCE.draid)
    ? { rule: 'add.version', since: SINCE.draid }
    : undefined;
}

/**
 * Returns a refusal if the pool's layout forbids removing a top-level vdev. The checks are in the order of
 * `spa_vdev_remove_top_check()`.
 */
export function removeRefusal(pool: readonly VdevShape[], version: OpenZfsVersion): MoveRefusal | undefined {
  if (!isAtLeast(version, SINCE.removal)) return { rule: 'remove.version', since: SINCE.removal };
  if (pool.length < 2) return { rule: 'remove.last' };
  if (pool.some(({ ashift }) => ashift !== pool[0]?.ashift)) return { rule: 'remove.ashift-differs' };
  if (pool.some(({ layout }) => 'parity' in layout)) return { rule: 'remove.raidz-present' };
  return undefined;
}

function move(kind: MoveKind, vdev: number, refusal: MoveRefusal | undefined, isReversible: boolean): Move {
  return { kind, vdev, isReversible, ...(refusal ? { refusal } : {}) };
}

/** Lists every kind of operation for every vdev of the pool, including the refused ones. */
export function nextMoves(pool: readonly VdevShape[], version: OpenZfsVersion): readonly Move[] {
  const removal = removeRefusal(pool, version);
  return pool.flatMap((vdev, at) => {
    const isParity = 'parity' in vdev.layout;
    const undoesAdd = !removeRefusal([...pool, vdev], version);
    return [
      move('attach', at, attachRefusal(vdev, version), !isParity),
      move('detach', at, detachRefusal(vdev), true),
      move('add', at, addRefusal(vdev.layout, version), undoesAdd),
      move('replace', at, undefined, false),
      move('remove', at, removal, !isParity),
    ];
  });
}
