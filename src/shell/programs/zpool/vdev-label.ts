/** Display names of vdevs in zpool listings. */
import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { diskPath, isDevicePath, vdevName } from '#simulator/zfs/vdev/names.ts';
import type { Vdev } from '#simulator/zfs/vdev/types.ts';
import type { PoolTree, VdevView } from '#simulator/zfs/views/pool-tree.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';

/** Returns a vdev's display name. `index` is its position in the pool or its parent. */
export type Label = (vdev: Vdev, index: number) => string;

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

interface HostContext {
  readonly ctx: Pick<Invocation['ctx'], 'world'>;
  readonly host: string;
}

/** Applies the naming options: `-g` shows GUIDs, `-P` full paths, and `-L` resolves symlinks. */
export function labelFor({ ctx, host }: HostContext, given: Pick<ParsedArgs, 'has'>): Label {
  if (given.has('g')) return (vdev) => vdev.guid;
  const [isWhole, follows] = [given.has('P'), given.has('L')];
  return (vdev, index) => {
    if (vdev.type !== 'leaf' || vdev.isNotPresent === true) return vdevName(vdev, index);
    const path = follows ? (blockDevice(ctx.world, host, vdev.path)?.path ?? vdev.path) : vdev.path;
    if (isWhole || !isDevicePath(path)) return path;
    return baseName(vdev.isWholeDisk ? diskPath(path) : path);
  };
}

/** The width of the name column, which must fit every vdev, including removed ones. */
export function nameWidth(tree: PoolTree, label: Label, minWidth: number): number {
  const widths = [tree.name.length, minWidth];
  const add = (name: string, depth: number) => widths.push(name.length + depth);
  const visit = ({ vdev, place: index, children }: VdevView, depth: number) => {
    add(label(vdev, index), depth);
    for (const child of children) visit(child, depth + 2);
  };
  for (const top of Object.values(tree.vdevs).flat()) visit(top, 2);
  for (const { former, id } of tree.former) add(`${former}-${id}`, 2);
  for (const cache of tree.caches) visit(cache, 2);
  for (const { leaf } of tree.spares) add(label(leaf, 0), 2);
  return Math.max(...widths);
}
