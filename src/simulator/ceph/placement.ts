/**
 * Maps placement groups to OSDs (CRUSH, straw2). Each copy goes to a different host, chosen by a hash of the group's
 * id.
 */
import { ln } from '../kernel/logarithm.ts';
import { textSeed } from '../kernel/random.ts';
import type { CephCluster, Osd, Pool } from './types.ts';

const PRIME = 0x9e3779b1;

/** The straw2 draw for an item. The longest straw wins, and a heavier item wins more often. */
function straw(name: string, weight: number): number {
  const mixed = Math.imul(textSeed(name) ^ (textSeed(name) >>> 15), PRIME);
  const share = ((mixed ^ (mixed >>> 13)) >>> 0) / 2 ** 32;
  return ln(share + Number.EPSILON) / weight;
}

function byStraw<T>(items: readonly T[], strawOf: (item: T) => number): readonly T[] {
  return items
    .map((item) => ({ item, length: strawOf(item) }))
    .sort((a, b) => b.length - a.length)
    .map(({ item }) => item);
}

function weightOf(osds: readonly Osd[]): number {
  return osds.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) / 2 ** 40;
}

/** The OSDs for one placement group, the primary first. With too few hosts there are fewer than the pool's size. */
function placeGroup(
  hosts: ReadonlyMap<string, readonly Osd[]>,
  { id, size }: Pool,
  number: number,
): readonly Osd[] {
  const key = `${id}.${number}`;
  return byStraw([...hosts], ([host, osds]) => straw(`${host}/${key}`, weightOf(osds)))
    .slice(0, size)
    .flatMap(([, osds]) =>
      byStraw(osds, (osd) => straw(`osd.${osd.id}/${key}`, weightOf([osd]))).slice(0, 1),
    );
}

export interface PlacementGroup {
  /** The pool id and the group's hexadecimal number, such as `2.1f`. */
  readonly id: string;
  readonly number: number;
  readonly pool: Pool;
  readonly osds: readonly Osd[];
}

/** Caches the last placement for each list of pools, with the `in` OSDs that it was computed for. */
const placements = new WeakMap<
  readonly Pool[],
  { readonly inside: readonly Osd[]; readonly groups: readonly PlacementGroup[] }
>();

/** All placement groups with the OSDs they belong on. */
export function placementGroups({ osds, pools }: CephCluster): readonly PlacementGroup[] {
  const inside = osds.filter(({ isIn }) => isIn);
  const known = placements.get(pools);
  if (known?.inside.length === inside.length && known.inside.every((osd, at) => osd === inside[at])) {
    return known.groups;
  }
  const hosts = Map.groupBy(inside, ({ host }) => host);
  const groups = pools.flatMap((pool) =>
    Array.from({ length: pool.pgCount }, (_, number) => ({
      id: `${pool.id}.${number.toString(16)}`,
      number,
      pool,
      osds: placeGroup(hosts, pool, number),
    })),
  );
  placements.set(pools, { inside, groups });
  return groups;
}
