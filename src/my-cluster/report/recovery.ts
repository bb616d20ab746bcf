/** Computes the outcome for the guests of nodes that fail or are fenced. */

import { startToAnswerMs } from '#simulator/guests/lifecycle.ts';
import type { Guest } from '../inventory.ts';
import { isRead } from '../topics.ts';
import { type ReportContext, storagesIn } from './context.ts';
import { type Obstacle, obstacleOn, worstOf } from './obstacles.ts';
import { type Placement, placeGuests } from './placement.ts';
import { areJobsKnown, hasData } from './running.ts';
import { longestGap } from './schedule-gap.ts';
import { neededMemoryMib } from './suitability.ts';
import type { Failure, Impact, Outcome } from './types.ts';

/** The extra downtime for two failed starts and a relocation, with HA's default `max_restart` and `max_relocate`. */
const RELOCATION_S = 60;

interface Recovery {
  readonly setting: ReportContext;
  readonly failure: Failure;
  readonly impact: Impact;
  /** The free RAM of each node; no entry if it is unknown. */
  readonly freeMib: Map<string, number>;
}

function freeMemory({ inventory, running }: ReportContext): Map<string, number> {
  const configured = (name: string) =>
    [...running].reduce((sum, { node, memoryMib }) => sum + (node === name ? memoryMib : 0), 0);
  return new Map(
    inventory.nodes.flatMap(({ name, memoryMib, usedMemoryMib }) =>
      memoryMib === undefined ? [] : [[name, memoryMib - (usedMemoryMib ?? configured(name))]],
    ),
  );
}

function lossOn(context: ReportContext, guest: Guest, node: string): { lossS?: number; isStale?: boolean } {
  if (!storagesIn(context, guest.storages).some(({ kind }) => kind === 'zfs')) return { lossS: 0 };
  const replica = guest.replicas.find((each) => each.node === node);
  if (replica?.state === undefined) return {};
  if (replica.state !== 'ok') return { lossS: replica.ageS, isStale: true };
  return { lossS: replica.isScheduleAssumed ? undefined : longestGap(replica.schedule) };
}

/**
 * Whether HA's choice of node is predictable. It is not with a non-default scheduler, or if the rules or the other
 * resources were not read.
 */
function isTargetKnown({ inventory }: ReportContext): boolean {
  return inventory.scheduler === undefined && isRead(inventory, 'haRules') && isRead(inventory, 'haStatus');
}

/** Returns the outcome of restarting a guest: the node on which it ends up running, or the obstacle that stops it. */
function restart(
  { setting: context, impact, freeMib }: Recovery,
  guest: Guest,
  placement: Placement,
): Outcome {
  const { target, fallback, candidates } = placement;
  const neededMib = neededMemoryMib(guest);
  const obstacles = new Map(candidates.map((node) => [node, obstacleOn(context, impact, guest, node)]));
  const badTargets = candidates.filter((node) => obstacles.get(node)?.kind === 'down');
  const first = target === undefined ? undefined : obstacles.get(target);
  const isRuleUnknown = guest.isGroupUnknown || context.unclear.has('haRules');
  if (isRuleUnknown && (target === undefined || badTargets.length < candidates.length))
    return { kind: 'unknown', doubt: 'group' };
  if (target === undefined) return { kind: 'down', reason: 'rule' };
  if (!isTargetKnown(context) && badTargets.length > 0 && badTargets.length < candidates.length) {
    const fits = candidates.some((node) => neededMib <= (freeMib.get(node) ?? neededMib));
    return fits ? { kind: 'unknown', doubt: 'target' } : { kind: 'unknown', doubt: 'memory', node: target };
  }
  const isMovable =
    first?.kind === 'down' && ['noBridge', 'noMemory', 'noCpu', 'noMachine'].includes(first.reason);
  const node = isMovable && !guest.isNeverRelocated && fallback !== undefined ? fallback : target;
  const obstacle = obstacles.get(node);
  if (obstacle?.kind === 'down') return obstacle;
  const bootMs = startToAnswerMs(
    guest.type === 'vm' ? 'qemu' : 'lxc',
    context.assumptions.bootSeconds * 1000,
  );
  const downtimeS = Math.round(
    (impact.failoverS ?? 0) + bootMs / 1000 + (node === target ? 0 : RELOCATION_S),
  );
  const free = freeMib.get(node) ?? Number.POSITIVE_INFINITY;
  freeMib.set(node, free - neededMib);
  if (neededMib > free) return { kind: 'unknown', doubt: 'memory', node, downtimeS };
  if (obstacle) return { ...obstacle, downtimeS };
  return {
    kind: 'back',
    node,
    downtimeS,
    ...lossOn(context, guest, node),
    ...(badTargets.length > 0 ? { badTargets } : {}),
  };
}

/** The obstacle, if any, that prevents HA from acting at all. */
function haObstacle({ setting: context, impact }: Recovery, guest: Guest): Obstacle | undefined {
  const { haFault, nodes } = context.inventory;
  const { haState = 'started' } = guest;
  // A guest that is being moved is recovered like any other.
  const isManaged = haState === 'started' || haState === 'busy';
  const lacksService = nodes.some(({ stoppedUnits }) => stoppedUnits?.length);
  const isUnclear = haFault === 'unknown' || lacksService || context.unclear.has('haStatus');
  return worstOf([
    impact.quorum === 'lost' && { kind: 'down', reason: 'noQuorum' },
    (haFault === 'disarmed' || haFault === 'noMaster') && { kind: 'down', reason: 'haOff' },
    (haState === 'error' || haState === 'freeze') && { kind: 'down', reason: 'haState' },
    impact.quorum === 'unknown' && { kind: 'unknown', doubt: 'quorum' },
    (isUnclear || !isManaged || impact.failoverS === undefined) && {
      kind: 'unknown',
      doubt: 'ha',
    },
  ]);
}

function outcomeOf(recovery: Recovery, guest: Guest, placement: Placement | undefined): Outcome {
  const { setting: context, failure, impact } = recovery;
  const isFenced = failure.kind !== 'node' || failure.node !== guest.node;
  // If quorum is unknown, there may be nodes that the pasted output does not show.
  const showsAllNodes = impact.quorum !== 'unknown';
  if (context.inventory.nodes.length === 1 && showsAllNodes) return { kind: 'down', reason: 'noNode' };
  if (isFenced && impact.quorum === 'unknown') return { kind: 'unknown', doubt: 'quorum' };
  if (isFenced && impact.quorum === 'lost') return { kind: 'down', reason: 'noQuorum' };
  if (!guest.isHa) {
    if (guest.haState !== undefined || context.listsHaResources) return { kind: 'down', reason: 'notHa' };
    return impact.quorum === 'lost' ? { kind: 'down', reason: 'noQuorum' } : { kind: 'unknown', doubt: 'ha' };
  }
  const obstacle = haObstacle(recovery, guest);
  if (!placement) return obstacle ?? { kind: 'down', reason: 'noNode' };
  // An obstacle specific to the guest remains after quorum or HA is repaired, so it takes precedence.
  const outcome = restart(recovery, guest, placement);
  const isCertain = outcome.kind === 'down' && (showsAllNodes || outcome.reason !== 'rule');
  // A RAM shortage comes from pasted data, so it takes precedence over doubts about missing input.
  const lacksMemory = outcome.kind === 'unknown' && outcome.doubt === 'memory' && obstacle?.kind !== 'down';
  return isCertain || lacksMemory ? outcome : (obstacle ?? outcome);
}

/** Whether the guest has a disk that exists only on its own node. */
export function hasOnlyCopy(context: ReportContext, guest: Guest): boolean {
  const lacksReplica =
    guest.replicas.length > 0
      ? !guest.replicas.some(hasData)
      : areJobsKnown(context.inventory, guest) || context.inventory.nodes.length === 1;
  return (
    storagesIn(context, guest.storages).some(
      ({ kind }) => kind === 'local' || (kind === 'zfs' && lacksReplica),
    ) || (guest.ties ?? []).some(({ kind }) => kind === 'unreplicated')
  );
}

export function recoverGuests(
  context: ReportContext,
  failure: Failure,
  impact: Impact,
  lostNodes: ReadonlySet<string>,
): Map<Guest, Outcome> {
  const { guests, nodes } = context.inventory;
  // If quorum is lost, consider the nodes that would take over once it is restored.
  const canTakeOver = (name: string) =>
    impact.quorum === 'holds'
      ? !lostNodes.has(name) && !impact.withoutQuorum.includes(name)
      : failure.kind === 'node' && name !== failure.node;
  const online = nodes.filter(
    ({ name, isOffline, lrm }) => !isOffline && lrm !== 'maintenance' && canTakeOver(name),
  );
  const moving = impact.quorum === 'holds' ? lostNodes : new Set([failure.node ?? '']);
  const placements =
    online.length > 0
      ? placeGuests(
          guests,
          context.rules,
          moving,
          online.map(({ name }) => name),
        )
      : new Map<Guest, Placement>();
  const recovery = { setting: context, failure, impact, freeMib: freeMemory(context) };
  const lost = [...new Set([...placements.keys(), ...guests])].filter(
    ({ node, isStopped, haState }) => lostNodes.has(node) && (!isStopped || haState === 'error'),
  );
  return new Map(
    lost.map((guest) => {
      const outcome = outcomeOf(recovery, guest, placements.get(guest));
      const isOnlyCopy =
        failure.kind === 'node' && failure.node === guest.node && hasOnlyCopy(context, guest);
      return [guest, outcome.kind === 'down' && isOnlyCopy ? { ...outcome, isOnlyCopy } : outcome];
    }),
  );
}
