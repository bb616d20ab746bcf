/** Recommends a ZFS pool layout in the capacity calculator, for the reader's disks and type of data (a `Design`). */
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import type { Design } from '../pool-setup/design.ts';
import { isData } from '../pool-setup/purpose.ts';
import { capacityOf, effectiveBytes } from './capacity.ts';
import { layoutKey, layoutsOf } from './layouts.ts';
import { poolSpeed } from './speed.ts';

export interface Recommendation {
  readonly layout: Design;
  readonly reason: 'noRedundancy' | 'onlyRedundant' | 'iops' | 'severalFailures' | 'space';
  /** The number of disks that may fail in the layout, whichever they are. */
  readonly tolerated: number;
}

/** The share of space that tolerating a second failure may cost: enough for a 4-disk RAIDZ2, not for a 3-way mirror. */
export const MAX_SAFETY_COST = 0.4;

/** Special vdevs are the same in every layout, so only the data vdevs count. */
function figuresOf(layout: Design) {
  const tolerated = layout.vdevs
    .filter(isData)
    .map((vdev) => toleratedFailures(vdev.layout, vdev.disks.length));
  const bytes = effectiveBytes(capacityOf(layout));
  return { layout, bytes, tolerated: Math.min(...tolerated), ...poolSpeed(layout) };
}

const recommending = (
  { layout, tolerated }: ReturnType<typeof figuresOf>,
  reason: Recommendation['reason'],
): Recommendation => ({ layout, reason, tolerated });

/** Undefined for a design without disks. */
export function recommend(design: Design): Recommendation | undefined {
  // dRAID is left out: it gains space by putting all disks into one vdev, a risk that these figures do not show.
  const all = layoutsOf(design)
    .filter(({ vdevs }) => vdevs[0]?.layout.type !== 'draid')
    .map(figuresOf);
  const redundant = all
    .filter(({ tolerated }) => tolerated > 0)
    .sort((first, second) => second.bytes - first.bytes || second.tolerated - first.tolerated);
  const [largest] = redundant;
  if (!largest) return all[0] && recommending(all[0], 'noRedundancy');
  if (redundant.length === 1) return recommending(largest, 'onlyRedundant');
  // VM disks (`volume`) need IOPS, so they get mirrors, the only layout that reads faster than it writes.
  const [fastest] = redundant
    .filter(({ randomRead, randomWrite }) => randomRead > randomWrite)
    .sort((first, second) => second.randomWrite - first.randomWrite);
  if (design.owner === 'volume' && fastest) return recommending(fastest, 'iops');
  const safe = redundant.find(({ tolerated }) => tolerated > 1);
  return safe && safe.bytes >= largest.bytes * (1 - MAX_SAFETY_COST)
    ? recommending(safe, 'severalFailures')
    : recommending(largest, 'space');
}

/** Switches to the new recommendation after an edit, unless the reader had chosen another layout than the old one. */
export function followRecommendation(before: Design, after: Design): Design {
  const wasRecommended = layoutKey(recommend(before)?.layout ?? before) === layoutKey(before);
  return (wasRecommended && recommend(after)?.layout) || after;
}
