/** Checks that new vdevs have the same redundancy as each other and as the pool (`check_replication()`). */
import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { type ReplicationGroup, replicationRefusals } from '#simulator/zfs/vdev/replication-level.ts';
import { topLevelSpecs, type VdevSpec } from '#simulator/zfs/vdev/spec.ts';
import { layoutOf, leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import type { TopLevel } from '#simulator/zfs/vdev/types.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { failWithForceHint } from './device-use.ts';
import { poolMismatchText, replicationText } from './spec-text.ts';

/**
 * A top-level vdev in the redundancy check. `word` is its type in messages: a single file is a `file`, not a `disk`.
 */
interface NamedGroup extends ReplicationGroup {
  readonly word: string;
}

function sizeOf(call: Invocation, path: string): number {
  return blockDevice(call.ctx.world, call.host, path)?.sizeBytes ?? 0;
}

function isFile(call: Invocation, path: string): boolean {
  return blockDevice(call.ctx.world, call.host, path)?.kind === 'file';
}

function specGroups(call: Invocation, specs: readonly VdevSpec[]): readonly NamedGroup[] {
  return topLevelSpecs(specs)
    .filter(({ purpose }) => purpose !== 'log')
    .map(({ layout, devices }) => {
      const [first] = devices;
      const word = layout.type === 'disk' && first && isFile(call, first.path) ? 'file' : layout.type;
      return { layout, word, sizes: devices.map(({ path }) => sizeOf(call, path)) };
    });
}

/**
 * Describes an existing top-level vdev for the redundancy check. In an active replacing or spare group, only the
 * first device counts, which is the one being replaced.
 */
function poolGroup(call: Invocation, { vdev }: TopLevel): NamedGroup {
  const layout = layoutOf(vdev);
  const [leaf] = leavesOf(vdev);
  const word = layout.type === 'disk' && leaf && isFile(call, leaf.path) ? 'file' : layout.type;
  const members = vdev.type === 'leaf' ? [vdev] : vdev.children;
  const sizes = members.map((member) => sizeOf(call, leavesOf(member)[0]?.path ?? ''));
  return { layout, word, sizes };
}

function withWords(text: string, groups: readonly NamedGroup[]): string {
  return groups.some(({ word }) => word === 'file') ? text.replace(/\bdisk\b/, 'file') : text;
}

/** Ends the command if the redundancy levels do not match. */
export function checkReplication(call: Invocation, specs: readonly VdevSpec[], pool?: Pool): void {
  const groups = specGroups(call, specs);
  if (pool && groups.length === 0) return;
  if (groups.length === 0) failWithForceHint(call, ['at least one general top-level vdev must be specified']);
  const own = replicationRefusals(groups);
  if (own.length > 0)
    failWithForceHint(
      call,
      own.map((refusal) => withWords(replicationText(refusal), groups)),
    );
  const current = pool
    ? liveTopLevels(pool, 'normal', 'special', 'dedup').map((top) => poolGroup(call, top))
    : [];
  const [last, first] = [current.at(-1), groups[0]];
  if (!last || !first || replicationRefusals(current).length > 0) return;
  for (const refusal of replicationRefusals([last, first])) {
    const text = poolMismatchText(refusal, last.word, first.word);
    if (text !== undefined) failWithForceHint(call, [text]);
  }
}
