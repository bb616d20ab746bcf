/** Recommends one of the listed layouts for the data that a design is to hold. */
import { toleratedFailures } from '../../../simulator/zfs/vdev/survival.ts';
import type { Design } from '../pool-setup/design.ts';
import { isData } from '../pool-setup/purpose.ts';
import { capacityOf, effectiveBytes } from './capacity.ts';
import { layoutKey, layoutsOf } from './layouts.ts';
import { poolSpeed } from './speed.ts';

export interface Recommendation {
  readonly layout: Design;
  readonly reason: 'noRedundancy' | 'onlyRedundant' | 'iops' | 'twoFailures' | 'space';
}

/**
 * Files get a second tolerated failure unless it costs more than this share of the space. It lies between the third
 * that RAIDZ2 costs with four disks, and the half that a mirror costs with three.
 */
export const MAX_SAFETY_COST = 0.4;

/** Special vdevs are the same in every layout, so only the data vdevs count. */
function figuresOf(layout: Design) {
  const tolerated = layout.vdevs
    .filter(isData)
    .map((vdev) => toleratedFailures(vdev.layout, vdev.disks.length));
  const bytes = effectiveBytes(capacityOf(layout));
  return { layout, bytes, tolerated: Math.min(...tolerated), ...poolSpeed(layout) };
}

/** Undefined for a design without disks. */
export function recommend(design: Design): Recommendation | undefined {
  // A dRAID spreads all its disks over one vdev, so its space is bought with a risk that these figures do not show.
  const all = layoutsOf(design)
    .filter(({ vdevs }) => vdevs[0]?.layout.type !== 'draid')
    .map(figuresOf);
  const redundant = all
    .filter(({ tolerated }) => tolerated > 0)
    .sort((first, second) => second.bytes - first.bytes || second.tolerated - first.tolerated);
  const [largest] = redundant;
  if (!largest) return all[0] && { layout: all[0].layout, reason: 'noRedundancy' };
  if (redundant.length === 1) return { layout: largest.layout, reason: 'onlyRedundant' };
  // Only mirrors read faster than they write, which decides where three disks write equally fast in any layout.
  const [fastest] = redundant
    .filter(({ randomRead, randomWrite }) => randomRead > randomWrite)
    .sort((first, second) => second.randomWrite - first.randomWrite);
  if (design.owner === 'volume' && fastest) return { layout: fastest.layout, reason: 'iops' };
  const safe = redundant.find(({ tolerated }) => tolerated > 1);
  return safe && safe.bytes >= largest.bytes * (1 - MAX_SAFETY_COST)
    ? { layout: safe.layout, reason: 'twoFailures' }
    : { layout: largest.layout, reason: 'space' };
}

/** Keeps a design on the recommended layout when its disks or its data change. Any other layout was chosen, and stays. */
export function followRecommendation(before: Design, after: Design): Design {
  const wasRecommended = layoutKey(recommend(before)?.layout ?? before) === layoutKey(before);
  return (wasRecommended && recommend(after)?.layout) || after;
}
