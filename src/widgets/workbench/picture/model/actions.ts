/**
 * Lists the faults and repairs in the menu of a part of the cluster picture, such as a node, cable or disk. A part's
 * `harms` are the ways in which it can fail; `isDone` means that the failure is currently in effect.
 */

import { corruptInputs, toggleInputs } from '#course/models/faults/inputs.ts';
import {
  type FailureMode,
  findPart,
  type HostUnit,
  isHostUnit,
  type Part,
  type Rack,
} from '#course/models/faults/parts.ts';
import { rackOf } from '#course/models/faults/rack.ts';
import type { Lang } from '#i18n/language.ts';
import type { World } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { FaultAction } from '../view.ts';
import { type Context, createContext, isPowered } from './context.ts';

function toggleAction({ world, text }: Context, part: Part, failureMode: FailureMode): FaultAction {
  return {
    label: text(`${failureMode.isDone ? 'repair' : 'fail'}.${failureMode.kind}`, { name: failureMode.name }),
    isRepair: failureMode.isDone,
    inputs: toggleInputs(world, part, failureMode),
  };
}

function repairAction(label: string, faults: readonly Fault[]): FaultAction {
  return { label, isRepair: true, inputs: faults.map((fault) => ({ kind: 'hardware.fault', fault })) };
}

/**
 * Whether to offer this fault. Faults of services and guests are offered only with a shell and a powered host,
 * because repairing them runs a command.
 */
function isOffered(context: Context, part: Part, { kind }: FailureMode): boolean {
  if (kind !== 'service' && kind !== 'guest') return true;
  return 'shell' in context.world && isPowered(context, part.host ?? part.name);
}

function failureModeActions(context: Context, part: Part): readonly FaultAction[] {
  return part.harms
    .filter((failureMode) => isOffered(context, part, failureMode))
    .map((failureMode) => toggleAction(context, part, failureMode));
}

function cableActions({ world, text }: Context, { ports }: HostUnit): readonly FaultAction[] {
  return [false, true].map((isRepair) => ({
    label: text(isRepair ? 'repair.cables' : 'fail.cables'),
    isRepair,
    inputs: ports.flatMap((port) =>
      port.harms
        .filter(({ kind, isDone }) => kind === 'cable' && isDone === isRepair)
        .flatMap((failureMode) => toggleInputs(world, port, failureMode)),
    ),
  }));
}

/**
 * The one-way network faults of a QDevice host. They are in the host's menu, because the picture draws no cable to
 * it.
 */
function oneWayFaultActions(context: Context, { kind, ports }: HostUnit): readonly FaultAction[] {
  return (kind === 'witness' ? ports : []).flatMap((port) =>
    port.harms
      .filter((failureMode) => failureMode.kind !== 'cable')
      .map((failureMode) => toggleAction(context, port, failureMode))
      .map((action) => ({ ...action, label: `${action.label} (${port.label})` })),
  );
}

/** The repair that restores all cut network paths to and from a host, including those of a partition made by a lab. */
function pathRepair({ world, text }: Context, host: string | undefined): FaultAction {
  const cuts = world.hardware.pathCuts.filter(({ from, to }) => from === host || to === host);
  return repairAction(
    text('repair.paths'),
    cuts.map((cut) => ({ kind: 'restore-path', ...cut })),
  );
}

function diskActions({ world, text }: Context, part: Part): readonly FaultAction[] {
  const { host = '', name } = part;
  const disk = world.hardware.hosts[host]?.disks.find(({ device }) => device === name);
  return [
    { label: text('fail.corrupt'), isRepair: false, inputs: corruptInputs(world, part) },
    repairAction(text('repair.slow'), disk?.slowMs ? [{ kind: 'disk-slow', host, disk: name, ms: 0 }] : []),
  ];
}

function allActions(context: Context, rack: Rack, part: Part): readonly FaultAction[] {
  const partActions = failureModeActions(context, part);
  if (part.kind === 'disk') return [...partActions, ...diskActions(context, part)];
  if (part.kind === 'port') return [...partActions, pathRepair(context, part.host)];
  const unit = rack.find((candidate) => candidate.part === part);
  const feed = rack.find((candidate) => candidate.kind === 'feed' && candidate.part.name === unit?.feed);
  return [
    ...partActions.slice(0, 1),
    ...(feed ? failureModeActions(context, feed.part) : []),
    ...(unit && isHostUnit(unit)
      ? [...cableActions(context, unit), ...oneWayFaultActions(context, unit), pathRepair(context, part.name)]
      : []),
    ...partActions.slice(1),
  ];
}

/**
 * The faults and repairs currently available for a part. A host's first action switches its power, or restores its
 * failed UPS.
 */
export function faultActions(world: World, key: string, lang: Lang): readonly FaultAction[] {
  const rack = rackOf(world);
  const part = findPart(rack, key);
  if (!part) return [];
  return allActions(createContext(world, lang, false), rack, part).filter(({ inputs }) => inputs.length > 0);
}
