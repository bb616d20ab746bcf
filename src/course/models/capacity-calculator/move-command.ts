/** Builds the `zpool` command for a change to the pool, using the design's names. */
import { diskName } from '#simulator/hardware/disk-name.ts';
import { enableExpansion } from '#simulator/zfs/planner/format.ts';
import { type Design, unassignedSlots, vdevKeyword } from '../pool-setup/design.ts';
import type { ShownMove } from './model.ts';

/** Names for added disks: free disks of the rack, or else a placeholder. */
function newDisks(design: Design, count: number, placeholder: string): string {
  const free = unassignedSlots(design).map(diskName);
  if (free.length >= count) return free.slice(0, count).join(' ');
  return count === 1
    ? placeholder
    : Array.from({ length: count }, (_, at) => `${placeholder}${at + 1}`).join(' ');
}

/** A vdev with more disks than this is abbreviated. */
const shownDisks = 6;

export function moveCommand(
  design: Design,
  { kind, group, vdev: vdevIndex, refusal }: ShownMove,
  placeholder: string,
): string {
  const vdev = design.vdevs[group];
  const [first = 0, ...others] = vdev?.disks ?? [];
  const spec = vdev && vdevKeyword(vdev);
  const name = spec === undefined ? diskName(first) : `${spec}-${vdevIndex}`;
  const isParity = vdev !== undefined && 'parity' in vdev.layout;
  const addedDisks = (count: number) => newDisks(design, count, placeholder);
  switch (kind) {
    case 'attach': {
      const attach = `zpool attach ${design.pool} ${isParity ? name : diskName(first)} ${addedDisks(1)}`;
      return isParity && !refusal ? `${enableExpansion(design.pool)} && ${attach}` : attach;
    }
    case 'detach':
      return `zpool detach ${design.pool} ${diskName(others.at(-1) ?? first)}`;
    case 'add': {
      const count = spec === undefined ? 1 : (vdev?.disks.length ?? 1);
      const disks = count > shownDisks ? `${addedDisks(1)} …` : addedDisks(count);
      return ['zpool add', design.pool, ...(spec === undefined ? [] : [spec]), disks].join(' ');
    }
    case 'replace':
      return `zpool replace ${design.pool} ${diskName(first)} ${addedDisks(1)}`;
    case 'remove':
      return `zpool remove ${design.pool} ${name}`;
  }
}
