/**
 * Turns the reader's changes in "Expand a ZFS pool" into shell commands (`Step`) for a pool with `autoexpand=off`. A
 * `Move` is one `zpool` operation, and an `Attempt` is a move with the pool before it and its result.
 */
import { enableExpansion, vdevName } from '#simulator/zfs/planner/format.ts';
import { vdevBytes } from '#simulator/zfs/planner/space.ts';
import type { PoolFacts } from '../pool-setup/pool-facts.ts';
import { isAuxiliary, isEssential, purposeOf } from '../pool-setup/purpose.ts';
import type { Attempt } from './game.ts';
import { ASHIFT, POOL } from './levels.ts';
import { formatMove, type Move, movesIn } from './move.ts';
import type { Step } from './plan-script.ts';
import { vdevOfDisk } from './pool.ts';
import { featureOf } from './requirements.ts';

export const stepOf = (move: Move): Step => ({
  kind: move.verb === 'online' ? 'grow' : move.verb,
  purpose: 'data',
  command: formatMove(move),
});

/** The follow-up commands: detach a disk that a hot spare has replaced, and claim new space with `online -e`. */
function followUpsOf({ before, move, result }: Attempt): Step[] {
  if (!result.ok || move.verb === 'add' || move.verb === 'remove') return [];
  const old = before.vdevs.find((vdev) => !result.pool.vdevs.includes(vdev) && vdev.purpose !== 'spare');
  if (result.effect === 'expand' && !old?.claimedBytes) return [];
  const changed = result.pool.vdevs.find((vdev) => !before.vdevs.includes(vdev));
  const incoming = 'disk' in move ? move.disk : undefined;
  const steps =
    incoming && vdevOfDisk(before, incoming) ? [stepOf({ verb: 'detach', target: move.target })] : [];
  if (!old || !changed || vdevBytes(changed) <= vdevBytes(old)) return steps;
  const command = `zpool online -e ${POOL} ${incoming ?? changed.disks[0]?.name}`;
  return [...steps, { kind: 'grow', purpose: 'data', command }];
}

export function stepsOf(attempt: Attempt): Step[] {
  const { before, move, result } = attempt;
  const target = before.vdevs.find((vdev) => 'target' in move && vdevName(vdev) === move.target);
  const step = { ...stepOf(move), purpose: purposeOf(target ?? {}) };
  if (move.verb === 'online') {
    // A disk that has itself grown, such as a virtual one, needs its own `online -e` to enlarge its partition.
    const disks = vdevOfDisk(before, move.target)?.disks.map(({ name }) => name) ?? [];
    return [{ ...step, command: `zpool online -e ${POOL} ${disks.join(' ')}` }];
  }
  const isExpansion = result.ok && result.effect === 'expand';
  const enable: Step[] = isExpansion ? [{ ...step, kind: 'enable', command: enableExpansion(POOL) }] : [];
  return [...enable, step, ...followUpsOf(attempt)];
}

/** The ashift to force on a new disk. ZFS would otherwise choose its own, and refuse a disk that differs from the vdev. */
function requiredAshift({ before, move }: Attempt, { hasBlockSizeNote }: PoolFacts): number | undefined {
  const vdevs = before.vdevs.filter((vdev) =>
    'disk' in move
      ? vdevName(vdev) === move.target || vdev === vdevOfDisk(before, move.target)
      : move.verb === 'add' && !isAuxiliary(move) && isEssential(vdev),
  );
  const [ashift, other] = new Set(vdevs.map((vdev) => vdev.ashift));
  return other === undefined && (hasBlockSizeNote || ashift !== ASHIFT) ? ashift : undefined;
}

/** Adapts the commands to a pasted pool, which `facts` describes: enables missing features, and keeps its ashift. */
export function withFacts(steps: readonly Step[], attempts: readonly Attempt[], facts: PoolFacts): Step[] {
  const lacking = facts.disabled.filter(
    (feature) => feature !== 'raidz_expansion' && attempts.some((attempt) => featureOf(attempt) === feature),
  );
  const withAshift = (step: Step): Step => {
    const [first] = movesIn(step.command).map(formatMove);
    const attempt = attempts.find(({ move }) => formatMove(move) === first);
    const ashift = attempt && requiredAshift(attempt, facts);
    return ashift ? { ...step, command: step.command.replace(` ${POOL} `, ` -o ashift=${ashift}$&`) } : step;
  };
  return [
    ...lacking.map(
      (feature): Step => ({
        kind: 'enable',
        purpose: 'data',
        command: `zpool set feature@${feature}=enabled ${POOL}`,
      }),
    ),
    ...steps
      .filter(({ kind }) => kind !== 'enable' || !facts.enabled.includes('raidz_expansion'))
      .map(withAshift),
  ];
}
