/** Converts between the pool builder's design and the pool description that the ZFS tools share. */
import { type Design, maxRackSlots, unassignedSlots } from './design.ts';
import { normalizeVdevs } from './edit.ts';
import type { PoolAdapter, SharedPool } from './handover.ts';
import { presetDesigns } from './presets.ts';
import { problemsOf } from './problems.ts';

/** The fill level in percent that is passed to other tools by default, because the builder has no such setting. */
const SAMPLE_USED = 40;

/** The builder has no use for free disks, but passes on those that it received while their slots are empty. */
function withFreeDisks(rack: readonly number[], received: SharedPool): readonly number[] {
  const filled = [...rack];
  for (const slot of unassignedSlots(received)) filled[slot] ||= received.rack[slot] ?? 0;
  return Array.from(filled, (bytes = 0) => bytes);
}

export const builderAdapter: PoolAdapter<Design> = {
  maxDisks: maxRackSlots,
  fromPool({ rack, vdevs, ashift, version }) {
    const design = { ...presetDesigns['six-raidz2'], rack, vdevs: normalizeVdevs(vdevs), ashift, version };
    // The pool exists, so the builder must not refuse mixed vdevs.
    return { ...design, isForced: problemsOf(design).overridable.length > 0 };
  },
  toPool: ({ rack, vdevs, ashift, version }, received) => ({
    rack: received ? withFreeDisks(rack, received) : rack,
    vdevs,
    ashift,
    version,
    used: received?.used ?? SAMPLE_USED,
  }),
};
