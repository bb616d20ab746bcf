/**
 * The checks that `zpool create` and `zpool add` apply without `-f`: vdevs must have equal redundancy, and the
 * devices within a vdev equal sizes (`get_replication()` in zpool_vdev.c).
 */
import type { Layout } from './layout.ts';

/** A top-level vdev given on the command line. Log vdevs are not checked. */
export interface ReplicationGroup {
  readonly layout: Layout;
  /** The sizes of its devices in bytes. A device that cannot be opened has size 0 and is not compared. */
  readonly sizes: readonly number[];
}

export type ReplicationRefusal =
  /** The devices of one vdev differ in size. `group` is that vdev's index and `type` its layout. */
  | { readonly rule: 'replication.sizes'; readonly group: number; readonly type: Layout['type'] }
  /**
   * Two vdevs differ in redundancy. `failures` is the number of disks that each can lose: its parity, or `ways` - 1
   * for a mirror.
   */
  | {
      readonly rule: 'replication.redundancy';
      readonly types: readonly [Layout['type'], Layout['type']];
      readonly failures: readonly [number, number];
      readonly ways?: number;
    }
  | { readonly rule: 'replication.types'; readonly types: readonly [Layout['type'], Layout['type']] }
  | { readonly rule: 'replication.ways'; readonly ways: readonly [number, number] };

/** Sizes that differ by no more than this count as equal (`ZPOOL_FUZZ`). */
const FUZZ_BYTES = 16 * 1024 * 1024;

function hasMixedSizes({ layout, sizes }: ReplicationGroup): boolean {
  if (layout.type === 'disk') return false;
  const known = sizes.filter((size) => size > 0);
  return known.some((size, at) => at > 0 && Math.abs(size - (known[at - 1] ?? size)) > FUZZ_BYTES);
}

/** Returns the mismatch between a vdev and the previous one; undefined if they are compatible. */
function mismatch(before: ReplicationGroup, next: ReplicationGroup): ReplicationRefusal | undefined {
  const [one, other] = [before.layout, next.layout];
  const raidz = 'parity' in one ? one : 'parity' in other ? other : undefined;
  const mirror = one.type === 'mirror' ? before : other.type === 'mirror' ? next : undefined;
  if (raidz && mirror) {
    const failures = [raidz.parity, mirror.sizes.length - 1] as const;
    if (failures[0] === failures[1]) return undefined;
    const types = [raidz.type, 'mirror'] as const;
    return { rule: 'replication.redundancy', types, failures, ways: mirror.sizes.length };
  }
  if ('parity' in one && 'parity' in other) {
    if (one.parity === other.parity) return undefined;
    const [types, failures] = [[one.type, other.type] as const, [one.parity, other.parity] as const];
    return { rule: 'replication.redundancy', types, failures };
  }
  if (one.type !== other.type) return { rule: 'replication.types', types: [one.type, other.type] };
  const ways = [before.sizes.length, next.sizes.length] as const;
  return ways[0] === ways[1] ? undefined : { rule: 'replication.ways', ways };
}

/** Everything that is refused without `-f`, in the order in which it is found. */
export function replicationRefusals(groups: readonly ReplicationGroup[]): readonly ReplicationRefusal[] {
  return groups.flatMap((group, at) => {
    const found: ReplicationRefusal[] = [];
    if (hasMixedSizes(group)) found.push({ rule: 'replication.sizes', group: at, type: group.layout.type });
    const before = groups[at - 1];
    const refusal = before && mismatch(before, group);
    if (refusal) found.push(refusal);
    return found;
  });
}
