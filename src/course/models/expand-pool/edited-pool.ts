/**
 * Carries what is known about a pasted pool's disks over to the pool after an edit of its form. An edit moves disks to
 * other slots, and their names and histories must move with them.
 */
import { diskName } from '#simulator/hardware/disk-name.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { isEssential, vdevKey } from '#simulator/zfs/planner/state.ts';
import type { PoolFacts } from '../pool-setup/pool-facts.ts';
import type { Origins } from '../pool-setup/row-groups.ts';
import { mayBoot } from './boot-pool.ts';
import { type OwnPool, vdevsOf } from './own-pool.ts';
import type { PoolVdev } from './pool.ts';
import { NEW, type RealNames } from './real-names.ts';

export interface PoolEdit {
  readonly before: OwnPool;
  readonly after: OwnPool;
  /** For each of the vdevs of `after`, the one of `before` that it was. */
  readonly origins: Origins;
}

/** For each slot, the one that its disk had before. Undefined for a free disk, and for one that the edit has added. */
function earlierSlots({ before, after, origins }: PoolEdit): (number | undefined)[] {
  const slots = new Map(
    after.vdevs.flatMap(({ disks }, at) =>
      disks.map((slot, place) => [slot, before.vdevs[origins[at] ?? -1]?.disks[place]] as const),
    ),
  );
  return after.rack.map((_, slot) => slots.get(slot));
}

/** Each vdev after the edit, with the slot of its first disk, and with the vdev that began with that disk before. */
function vdevPairs(edit: PoolEdit): { slot: number; vdev: PoolVdev; earlier: PoolVdev | undefined }[] {
  const bare = (pool: OwnPool): PoolVdev[] => vdevsOf({ ...pool, facts: undefined });
  const [old, slots] = [bare(edit.before), earlierSlots(edit)];
  const startsAt = ({ disks }: PoolVdev, slot: number | undefined): boolean =>
    slot !== undefined && disks[0]?.name === diskName(slot);
  return bare(edit.after).map((vdev) => {
    const slot = slots.findIndex((_, at) => startsAt(vdev, at));
    return { slot, vdev, earlier: old.find((other) => startsAt(other, slots[slot])) };
  });
}

/** The pool keeps its name, and stays marked as one that may boot even if the disks that showed that are gone. */
export function namesAfter(edit: PoolEdit, names: RealNames): RealNames {
  const disks = earlierSlots(edit).map((slot) => names.disks[slot ?? -1] ?? NEW);
  const vdevs = vdevPairs(edit).map(({ vdev, earlier }) => {
    const hasSameName = earlier && vdevName({ ...vdev, id: earlier.id }) === vdevName(earlier);
    return (hasSameName && names.vdevs[earlier.id]) || NEW;
  });
  const isMarked = mayBoot({ names, setup: edit.before });
  return { pool: names.pool, disks, vdevs, ...(isMarked && { mayBoot: true }) };
}

/** The facts that belong to single vdevs. One keeps its history while its layout, disks and ashift stay the same. */
export function vdevFactsAfter(
  edit: PoolEdit,
  facts: PoolFacts,
): Pick<PoolFacts, 'histories' | 'ashift' | 'hasBlockSizeNote'> {
  const [slots, pairs] = [earlierSlots(edit), vdevPairs(edit)];
  const histories = pairs.flatMap(({ slot, vdev, earlier }) => {
    const history = facts.histories.find((one) => one.slot === slots[slot]);
    const isSame = earlier && vdevKey(earlier) === vdevKey(vdev) && earlier.ashift === vdev.ashift;
    return history && isSame ? { ...history, slot } : [];
  });
  const isEntered = pairs.some(
    ({ vdev, earlier }) => earlier && isEssential(vdev) && earlier.ashift !== vdev.ashift,
  );
  return {
    histories,
    ashift: isEntered ? 'given' : facts.ashift,
    hasBlockSizeNote: facts.hasBlockSizeNote && !isEntered,
  };
}
