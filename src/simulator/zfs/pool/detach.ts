/** `zpool detach`: removes a device from its group (`spa_vdev_detach()`). */

import { isRequired } from '../dirty-time-log.ts';
import { postEvent } from '../kernel-events.ts';
import type { ZfsContext } from '../pool-state.ts';
import { adjustRebuilds } from '../rebuild.ts';
import { syncPool } from '../txg.ts';
import type { Pool } from '../types.ts';
import { changeTopLevel, withoutVdev } from '../vdev/edit.ts';
import { findVdev, type PlacedVdev } from '../vdev/find.ts';
import { expandVdev, rawVdevBytes } from '../vdev/size.ts';
import { mapLeaves } from '../vdev/tree.ts';
import type { GroupVdev, LeafVdev, TopLevel, Vdev } from '../vdev/types.ts';
import { checkpointRefusal } from './attach-check.ts';
import { eraseLabel, writeLabels } from './labels.ts';
import { DONE, type PoolRefusal, type PoolResult, refuse } from './refusal.ts';
import { isSpareInUse } from './spares.ts';

/** A leaf in a `mirror`, `replacing` or `spare` group. */
export interface GroupedLeaf extends PlacedVdev {
  readonly vdev: LeafVdev;
  readonly parent: GroupVdev;
}

/** Narrows a vdev to a `GroupedLeaf`; undefined if it is not one. */
export function groupedLeaf(placed: PlacedVdev): GroupedLeaf | undefined {
  const { vdev, parent } = placed;
  if (vdev.type !== 'leaf' || !parent || 'parity' in parent) return undefined;
  return { ...placed, vdev, parent };
}

/** Checks that the named device can be detached. */
function checkDetach(pool: Pool, name: string): PoolResult<{ readonly target: GroupedLeaf }> {
  const found = findVdev(pool, name);
  if (!found) return refuse({ rule: 'vdev.unknown', vdev: name });
  if (found.kind === 'spare') return refuse({ rule: 'vdev.is-spare', vdev: name });
  if (found.kind === 'cache') return refuse({ rule: 'vdev.is-cache', vdev: name });
  const refusal: PoolRefusal | undefined = checkpointRefusal(pool);
  if (refusal) return refuse(refusal);
  const target = groupedLeaf(found);
  if (!target) return refuse({ rule: 'detach.not-mirrored', vdev: name });
  return isRequired(target.top, target.vdev.guid)
    ? refuse({ rule: 'vdev.is-required', vdev: name })
    : { ok: true, target };
}

const OLD = '/old';

/** Removes `/old` from the original device's path when its in-place replacement is detached. */
function withPathBack(vdev: Vdev, { vdev: gone, parent }: GroupedLeaf): Vdev {
  if (parent.type !== 'replacing') return vdev;
  return mapLeaves(vdev, (leaf) => (leaf.path === gone.path + OLD ? { ...leaf, path: gone.path } : leaf));
}

/**
 * Returns the top-level vdev without this member. A sole remaining member inherits the group's GUID and size, so the
 * pool does not grow automatically.
 */
function withoutMember(top: TopLevel, gone: GroupedLeaf): TopLevel {
  const left = withoutVdev(top.vdev, gone.vdev.guid);
  if (!left) return top;
  const vdev = withPathBack(left, gone);
  if (vdev.guid === top.vdev.guid) return { ...top, vdev };
  const heir = { ...top, vdev: { ...vdev, guid: top.vdev.guid } };
  return { ...heir, largestBytes: rawVdevBytes(heir) };
}

function promotedSpare(pool: Pool, { vdev, parent }: GroupedLeaf): LeafVdev | undefined {
  const stays = parent.children.at(-1);
  if (parent.type !== 'spare' || parent.children[0]?.guid !== vdev.guid || stays?.type !== 'leaf')
    return undefined;
  return !stays.isDistributed && isSpareInUse(pool, stays.guid) ? stays : undefined;
}

/**
 * Removes a device from its group without validation. Detaching the original makes its hot spare a permanent member.
 * With `autoexpand=on`, the vdev then grows to fill its devices.
 */
export function removeFromGroup(pool: Pool, gone: GroupedLeaf): void {
  const promoted = promotedSpare(pool, gone);
  if (promoted) pool.spares = pool.spares.filter(({ leaf }) => leaf.guid !== promoted.guid);
  const mayExpand = pool.properties.autoexpand === 'on';
  changeTopLevel(pool, gone.top.id, (top) => {
    const changed = withoutMember(top, gone);
    return mayExpand ? expandVdev(changed) : changed;
  });
}

/** Detaches a device and erases its label, so that it can be used elsewhere. */
export function detachDevice(ctx: ZfsContext, host: string, pool: Pool, name: string): PoolResult {
  const checked = checkDetach(pool, name);
  if (!checked.ok) return checked;
  const { target } = checked;
  eraseLabel(ctx, host, target.vdev);
  removeFromGroup(pool, target);
  adjustRebuilds(ctx, host, pool);
  syncPool(ctx, pool);
  writeLabels(ctx, host, pool);
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.vdev_remove', { vdev: target.vdev });
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  ctx.emit('zfs.device-detached', { pool: pool.name, device: target.vdev.path }, host);
  return DONE;
}
