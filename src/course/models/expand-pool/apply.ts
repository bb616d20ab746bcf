/**
 * Applies a move (a `zpool` command) to the pool of the pool tool. A unit test compares results and messages
 * with the simulated shell's `zpool`.
 */

import { reasonText } from '#shell/programs/zpool/refusal-text.ts';
import { attachRefusal, removeRefusal } from '#simulator/zfs/next-moves.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { hasParity } from '#simulator/zfs/planner/goal.ts';
import { acceptsSize, onDisks, vdevBytes } from '#simulator/zfs/planner/space.ts';
import { smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import type { PlanDisk, PlanTask } from '#simulator/zfs/planner/task.ts';
import type { PoolRefusal } from '#simulator/zfs/pool/refusal.ts';
import type { PoolFacts } from '../pool-setup/pool-facts.ts';
import { isAuxiliary, isData, isEssential } from '../pool-setup/purpose.ts';
import { applyAdd } from './add.ts';
import { usageLimit } from './capacity.ts';
import { spreadBlocks } from './contents.ts';
import type { Move } from './move.ts';
import { type Pool, type PoolVdev, vdevOfDisk } from './pool.ts';
import { type Effect, type MoveResult, type Rule, refused } from './result.ts';

/** What can be the matter with a pool. The missing disk and the running removal are those of its first vdev. */
export const TROUBLES = ['none', 'missing-disk', 'checkpoint', 'removal'] as const;

export interface Conditions extends Pick<PlanTask, 'version' | 'usedBytes'> {
  /** Only `zpool remove` looks at this, because the tool offers no other move on a pool in trouble. */
  readonly trouble?: (typeof TROUBLES)[number] | undefined;
  /** Set for a pasted pool. They say whether `usedBytes` is only assumed. */
  readonly facts?: PoolFacts | undefined;
}

/** The usage that the pool has at least. No move is refused for more than that. */
export const leastUsedBytes = ({ usedBytes, facts }: Conditions): number =>
  facts?.usage === 'assumed' ? 0 : usedBytes;

interface Target extends Conditions {
  readonly pool: Pool;
  readonly vdev: PoolVdev;
  /** The disk that the command names. Undefined if it names a mirror or RAIDZ as a whole. */
  readonly member: PlanDisk | undefined;
  readonly refuse: (rule: Rule, reason: PoolRefusal['rule']) => MoveResult;
}

function withDisks({ pool, vdev }: Target, disks: readonly PlanDisk[], effect: Effect): MoveResult {
  const changed = onDisks(vdev, disks);
  const vdevs = pool.vdevs.map((other) => (other === vdev ? changed : other));
  const free = [...pool.free, ...vdev.disks].filter((disk) => !disks.includes(disk));
  const hasGrown = effect !== 'expand' && vdevBytes(changed) > vdevBytes(vdev);
  return { ok: true, pool: { ...pool, vdevs, free }, effect: hasGrown ? 'grow' : effect };
}

/** Lets the vdev use the whole of its disks, as `zpool online -e` does. */
function claim({ pool, vdev }: Target): MoveResult {
  const vdevs = pool.vdevs.map((other) => (other === vdev ? { ...vdev, claimedBytes: undefined } : other));
  return { ok: true, pool: { ...pool, vdevs }, effect: 'claim' };
}

function insert(target: Target, disk: PlanDisk, effect: 'attach' | 'expand' | 'replace'): MoveResult {
  const { vdev, member, refuse } = target;
  if (!acceptsSize(vdev, disk.sizeBytes)) return refuse('too-small', 'device.too-small');
  const disks =
    effect === 'replace' ? vdev.disks.map((old) => (old === member ? disk : old)) : [...vdev.disks, disk];
  const isLarger = effect === 'replace' && disk.sizeBytes > smallestDiskBytes({ disks });
  return withDisks(target, disks, isLarger ? 'replace-larger' : effect);
}

function attach(target: Target, disk: PlanDisk): MoveResult {
  const { vdev, member, version, refuse } = target;
  if (vdev.layout.type === 'draid') return refuse('draid-fixed', 'attach.not-attachable');
  if (vdev.layout.type !== 'raidz') {
    return member ? insert(target, disk, 'attach') : refuse('needs-disk', 'attach.not-attachable');
  }
  if (attachRefusal({ ...vdev, disks: vdev.disks.length }, version))
    return refuse('no-expansion', 'attach.not-attachable');
  return member ? refuse('needs-raidz', 'attach.not-attachable') : insert(target, disk, 'expand');
}

function replace(target: Target, disk: PlanDisk): MoveResult {
  if (target.member) return insert(target, disk, 'replace');
  // OpenZFS treats "replace raidz1-0" as an expansion.
  if (target.vdev.layout.type === 'raidz') return attach(target, disk);
  return target.refuse('needs-disk', 'replace.is-replacing');
}

/** Replaces a disk with a hot spare for good, which takes `zpool replace` and then `zpool detach` for the old disk. */
function replaceWithSpare(target: Target, spare: PoolVdev): MoveResult | undefined {
  const { pool, vdev, member, refuse } = target;
  const [disk] = spare.disks;
  if (!member || !disk) return undefined;
  if (!isData(vdev))
    return refuse('spare-for-data', vdev.purpose === 'log' ? 'replace.log-by-spare' : 'replace.is-replacing');
  const vdevs = pool.vdevs.filter((other) => other !== spare);
  const result = insert({ ...target, pool: { ...pool, vdevs } }, disk, 'replace');
  return result.ok && result.effect !== 'grow' ? { ...result, effect: 'use-spare' } : result;
}

function detach(target: Target): MoveResult {
  const { vdev, member, refuse } = target;
  if (!member || vdev.layout.type !== 'mirror') return refuse('not-mirrored', 'detach.not-mirrored');
  const remaining = vdev.disks.filter((disk) => disk !== member);
  return withDisks(target, remaining, 'detach');
}

/** Why the layout rules out moving this vdev's data elsewhere. Special vdevs count only if one of them is removed. */
function layoutRule({ pool, vdev }: Target): Rule | undefined {
  const compared = pool.vdevs.filter((other) => isData(other) || other.purpose === vdev.purpose);
  if (compared.some(({ ashift }) => ashift !== vdev.ashift)) return 'ashift-differs';
  return pool.vdevs.some(hasParity) ? 'raidz-present' : undefined;
}

/** Checks in the order of `spa_vdev_remove_top_check()`, which decides the message. */
function evacuationRefusal(target: Target): MoveResult | undefined {
  const { pool, vdev, version, trouble, refuse } = target;
  const isFirst = vdev === pool.vdevs[0];
  const isLast = isData(vdev) && pool.vdevs.filter(isData).length === 1;
  const rule = layoutRule(target);
  if (removeRefusal([], version)?.rule === 'remove.version')
    return refuse('no-removal', 'remove.not-removable');
  if (trouble === 'removal' && isFirst) return refuse('busy', 'remove.already-running');
  // ZFS reports the lack of space first, but freeing space would not help against the layout.
  if (isData(vdev) && (isLast || leastUsedBytes(target) > usageLimit(pool.vdevs, vdev)))
    return refuse(isLast ? 'last-vdev' : (rule ?? 'no-space'), 'remove.no-space');
  if (trouble === 'removal' || (trouble === 'missing-disk' && isFirst))
    return refuse(rule ?? 'busy', 'remove.pool-busy');
  return rule && refuse(rule, 'remove.raidz-present');
}

function remove(target: Target): MoveResult {
  const { pool, vdev, member, trouble, refuse } = target;
  const isMember = member && vdev.layout.type !== 'disk';
  const lasting = isEssential(vdev) && !isMember ? layoutRule(target) : undefined;
  if (trouble === 'checkpoint') return refuse(lasting ?? 'checkpoint', 'checkpoint.exists');
  if (isMember) return refuse('not-top-level', 'remove.not-removable');
  const others = pool.vdevs.filter((other) => other !== vdev);
  const free = [...pool.free, ...vdev.disks];
  if (!isEssential(vdev)) return { ok: true, pool: { ...pool, vdevs: others, free }, effect: 'release' };
  const refusal = evacuationRefusal(target);
  if (refusal) return refusal;
  const vdevs = spreadBlocks(others, vdev.blocks);
  return {
    ok: true,
    pool: { ...pool, vdevs, free, hasRemoved: true },
    effect: isData(vdev) ? 'remove' : 'remove-special',
  };
}

function errorPrefix(move: Extract<Move, { target: string }>): string {
  if (move.verb === 'attach') return `cannot attach ${move.disk} to ${move.target}`;
  if (move.verb === 'replace') return `cannot replace ${move.target} with ${move.disk}`;
  return `cannot ${move.verb} ${move.target}`;
}

/**
 * Returns the new pool, or the reason why ZFS rejects the move. Undefined if the move names a target that is not in
 * the pool or a disk that is not available.
 */
export function applyMove(pool: Pool, move: Move, conditions: Conditions): MoveResult | undefined {
  if (move.verb === 'add') return applyAdd(pool, move);
  const isNamed = ({ name }: PlanDisk) => name === move.target;
  const vdev = pool.vdevs.find((one) => vdevName(one) === move.target || one.disks.some(isNamed));
  if (!vdev) return undefined;
  const target: Target = {
    ...conditions,
    pool,
    vdev,
    member: vdev.disks.find(isNamed),
    refuse: (rule, reason) => refused(rule, `${errorPrefix(move)}: ${reasonText({ rule: reason })}`),
  };
  if (move.verb === 'remove') return remove(target);
  if (move.verb === 'online') return claim(target);
  const fixed =
    isAuxiliary(vdev) &&
    target.refuse('auxiliary', vdev.purpose === 'cache' ? 'vdev.is-cache' : 'vdev.is-spare');
  if (!('disk' in move)) return fixed || detach(target);
  const disk = pool.free.find(({ name }) => name === move.disk);
  if (disk) return fixed || (move.verb === 'attach' ? attach(target, disk) : replace(target, disk));
  const source = vdevOfDisk(pool, move.disk);
  if (move.verb !== 'replace' || source?.purpose !== 'spare') return undefined;
  return fixed || replaceWithSpare(target, source);
}
