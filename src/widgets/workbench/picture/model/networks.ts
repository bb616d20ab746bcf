/** Builds a network's item in the cluster picture: the status of its switch and of each node's cable. */

import type { DrawnPort, HostUnit, Part } from '#course/models/faults/parts.ts';
import { hasOwnCuts, isSilenced } from '#simulator/hardware/path-cuts.ts';
import { hasCarrier } from '#simulator/hardware/reachability.ts';
import type { NetworkItem, Tone } from '../view.ts';
import { type Context, isPowered, itemOf } from './context.ts';

const nicOf = ({ world }: Context, { host = '', name }: DrawnPort) =>
  world.hardware.hosts[host]?.nics.find((candidate) => candidate.name === name);

function cableState(context: Context, port: DrawnPort): readonly [Tone, string] {
  const { world, text } = context;
  const { host = '', carries } = port;
  const nic = nicOf(context, port);
  if (nic?.cable !== 'plugged') return ['failed', text('cable.unplugged')];
  if (!isPowered(context, host)) return ['unknown', text('cable.noLink')];
  if (nic.isDown) return ['failed', text('cable.down')];
  if (!hasCarrier(world, nic)) return ['unknown', text('cable.noLink')];
  if (carries === 'nothing' || nic.isHung) return ['failed', text('cable.dropsAll')];
  if (isSilenced(world.hardware, host, nic.network)) return ['failed', text('cable.dropsOneWay')];
  const hasCuts = hasOwnCuts(world.hardware, host, nic.network);
  return hasCuts ? ['degraded', text('cable.dropsSome')] : ['healthy', text('cable.connected')];
}

function switchState({ text }: Context, { harms: failureModes }: Part): readonly [Tone, string] {
  const activeFailure = failureModes.find(({ isDone: isInEffect }) => isInEffect);
  if (!activeFailure) return ['healthy', text('switch.on')];
  return activeFailure.kind === 'switch' ? ['failed', text('switch.off')] : ['degraded', text('switch.slow')];
}

export function networkItem(context: Context, part: Part, nodes: readonly HostUnit[]): NetworkItem {
  return {
    ...itemOf(context, part, ...switchState(context, part)),
    cables: nodes.flatMap(({ ports }, column) =>
      ports
        .filter((port) => port.switch === part.name)
        .map((port) => ({
          ...itemOf(context, port, ...cableState(context, port)),
          column,
          isUnplugged: nicOf(context, port)?.cable !== 'plugged',
        })),
    ),
  };
}
