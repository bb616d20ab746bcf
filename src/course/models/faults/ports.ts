/** A host's network ports and the directions in which they carry traffic. Loaded together with the simulator. */
import type { World } from '#simulator/cluster.ts';
import { dropsAll, othersIn } from '#simulator/hardware/path-cuts.ts';
import type { Host, Nic } from '#simulator/hardware/types.ts';
import type { DrawnPort } from './parts.ts';

function workingDirections(
  isPlugged: boolean,
  dropsOutgoing: boolean,
  dropsIncoming: boolean,
): DrawnPort['carries'] {
  if (!isPlugged || (dropsOutgoing && dropsIncoming)) return 'nothing';
  if (dropsOutgoing) return 'heard';
  return dropsIncoming ? 'sent' : 'both';
}

function portOf(world: World, host: string, { name, network, cable }: Nic): DrawnPort {
  const { networks } = world.hardware;
  const dropsOutgoing = dropsAll(world.hardware, host, network, 'from');
  const dropsIncoming = dropsAll(world.hardware, host, network, 'to');
  const hasOthers = othersIn(world.hardware, host, network).length > 0;
  return {
    kind: 'port',
    host,
    name,
    label: networks[network]?.label ?? network,
    switch: networks[network]?.switch ?? network,
    carries: workingDirections(cable === 'plugged', dropsOutgoing, dropsIncoming),
    harms: [
      { kind: 'cable', name, isDone: cable !== 'plugged' },
      ...(hasOthers
        ? [
            { kind: 'sending' as const, name: network, isDone: dropsOutgoing },
            { kind: 'hearing' as const, name: network, isDone: dropsIncoming },
          ]
        : []),
    ],
  };
}

export function portsOf(world: World, { name, nics }: Host): readonly DrawnPort[] {
  return nics.map((nic) => portOf(world, name, nic));
}
