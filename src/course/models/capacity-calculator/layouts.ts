/** Lists the sensible layouts of a design's disks. Disks that a layout leaves over become hot spares. */
import { type Design, type DesignVdev, maxRackSlots } from '../pool-setup/design.ts';
import { kindOf, layoutOfKind, normalizeVdevs, type VdevKind } from '../pool-setup/edit.ts';
import { writeVdevs } from '../pool-setup/notation.ts';
import { problemsOf } from '../pool-setup/problems.ts';
import { isData } from '../pool-setup/purpose.ts';

interface Shape {
  readonly kind: VdevKind;
  /** The number of disks per vdev. */
  readonly width: number;
}

/** The widths that are common for each RAIDZ level, and how many of them to list. */
const RAIDZ_WIDTHS = [
  { kind: 'raidz1', least: 3, usual: 4, most: 9, listed: 2 },
  { kind: 'raidz2', least: 4, usual: 9, most: 12, listed: 3 },
  { kind: 'raidz3', least: 5, usual: 11, most: 15, listed: 2 },
] as const;
/** A RAIDZ layout may leave over one disk, or up to this share of all. */
const MAX_SPARE_SHARE = 1 / 6;
/** In the ranking of widths, leaving over 2% of the disks is as bad as being one disk off the usual width. */
const SPARE_PENALTY = 50;
const MIN_DRAID_DISKS = 12;
/** From three disks on, there are enough layouts with redundancy. */
const MAX_STRIPE_DISKS = 2;

function shapesFor(disks: number): Shape[] {
  const raidz = RAIDZ_WIDTHS.flatMap(({ kind, least, usual, most, listed }) => {
    const spareShare = (width: number) => (disks % width) / disks;
    const cost = (width: number) => Math.abs(width - usual) + SPARE_PENALTY * spareShare(width);
    const canBeWider = (width: number) => width < most && disks % width >= Math.floor(disks / width);
    return Array.from({ length: most - least + 1 }, (_, at) => least + at)
      .filter((width) => !canBeWider(width) && (disks % width <= 1 || spareShare(width) <= MAX_SPARE_SHARE))
      .sort((first, second) => cost(first) - cost(second))
      .slice(0, listed)
      .sort((first, second) => second - first)
      .map((width) => ({ kind, width }));
  });
  const whole = (...kinds: VdevKind[]) => kinds.map((kind) => ({ kind, width: disks }));
  const shapes: Shape[] = [
    { kind: 'mirror', width: 2 },
    { kind: 'mirror', width: 3 },
    ...raidz,
    ...(disks >= MIN_DRAID_DISKS ? whole('draid2', 'draid3') : []),
    ...(disks <= MAX_STRIPE_DISKS ? whole('stripe') : []),
  ];
  return shapes.filter(({ width }) => width > 0 && width <= disks);
}

/** Special, log and cache vdevs are the same in every layout. */
const isKept = (vdev: DesignVdev): boolean => !isData(vdev) && vdev.purpose !== 'spare';
const slotsOf = (vdevs: readonly DesignVdev[]): number[] =>
  vdevs.flatMap(({ disks }) => disks).sort((first, second) => first - second);

/** The slots of the disks that the layouts arrange: the data disks and the spares. */
export const arrangedSlots = ({ vdevs }: Design): number[] => slotsOf(vdevs.filter((vdev) => !isKept(vdev)));

/** The share of those disks' space that `bytes` are. */
export const efficiencyOf = (design: Design, bytes: number): number =>
  bytes / arrangedSlots(design).reduce((sum, slot) => sum + (design.rack[slot] ?? 0), 0);

/** Puts disks of similar size into one vdev. The spares are the largest disks whose absence costs the least space. */
function arrange(design: Design, { kind, width }: Shape): Design {
  const size = (slot: number | undefined = -1): number => design.rack[slot] ?? 0;
  const slots = arrangedSlots(design).sort((first, second) => size(second) - size(first));
  const [count, spares] = [Math.floor(slots.length / width), slots.length % width];
  const options = Array.from({ length: count + 1 }, (_, before) => {
    const rest = [...slots];
    const left = rest.splice(before * width, spares);
    const groups = Array.from({ length: count }, () => rest.splice(0, width));
    return { left, groups, bytes: groups.reduce((sum, group) => sum + size(group.at(-1)), 0) };
  });
  const { left, groups } = options.reduce((best, next) =>
    (next.bytes - best.bytes || size(next.left[0]) - size(best.left[0])) >= 0 ? next : best,
  );
  const vdevs = normalizeVdevs([
    ...groups.map((disks) => ({ layout: layoutOfKind(kind, width), disks })),
    ...design.vdevs.filter(isKept),
    { purpose: 'spare', layout: { type: 'disk' }, disks: left },
  ]);
  return { ...design, vdevs };
}

/** The layouts that the design's OpenZFS version can create. They do not depend on how the disks are arranged now. */
export function layoutsOf(design: Design): Design[] {
  return shapesFor(arrangedSlots(design).length)
    .map((shape) => arrange(design, shape))
    .filter((layout) => problemsOf(layout).impossible.length === 0);
}

/** Identifies the layout of the data disks and spares, whichever disk of a size is in which place. */
export function layoutKey({ rack, vdevs }: Design): string {
  const keyOf = (vdev: DesignVdev) =>
    `${writeVdevs([{ ...vdev, disks: [] }])}${vdev.disks.map((slot) => rack[slot]).sort()}`;
  return String(
    vdevs
      .filter((vdev) => !isKept(vdev))
      .map(keyOf)
      .sort(),
  );
}

/** Replaces the data disks and spares, and continues with the layout that is most like the present one. */
export function withDisks(design: Design, sizes: readonly number[]): Design {
  const [before, kept] = [arrangedSlots(design), design.vdevs.filter(isKept)];
  const keptSlots = slotsOf(kept);
  const slots = [...new Set([...before, ...Array(maxRackSlots).keys()])]
    .filter((slot) => !keptSlots.includes(slot))
    .slice(0, sizes.length)
    .sort((first, second) => first - second);
  const rack = Array.from({ length: Math.max(...slots, ...keptSlots) + 1 }, (_, slot) =>
    keptSlots.includes(slot) ? (design.rack[slot] ?? 0) : (sizes[slots.indexOf(slot)] ?? 0),
  );
  const isCustom = !layoutsOf(design).map(layoutKey).includes(layoutKey(design));
  if (isCustom && sizes.length === before.length) return { ...design, rack };
  const unarranged: Design = {
    ...design,
    rack,
    vdevs: [{ layout: { type: 'disk' }, disks: slots }, ...kept],
  };
  const present = design.vdevs.findLast(isData);
  const distance = ({ kind, width }: Shape): number =>
    present && kind === kindOf(present) ? Math.abs(width - present.disks.length) : maxRackSlots;
  const [closest] = shapesFor(sizes.length).sort((first, second) => distance(first) - distance(second));
  return closest ? arrange(unarranged, closest) : unarranged;
}
