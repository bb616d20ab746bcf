/** A host's network ports and the directions in which they carry traffic. Loaded together with the simulator. */
import type { World } from '../../../simulator/cluster.ts';
import { dropsAll, othersIn } from '../../../simulator/hardware/path-cuts.ts';
import type { Host, Nic } from '../../../simulator/hardware/types.ts';
import type { DrawnPort } from './parts.ts';

function carried(isPlugged: boolean, isMute: boolean, isDeaf: boolean): DrawnPort['carries'] {
  if (!isPlugged || (isMute && isDeaf)) return 'nothing';
  if (isMute) return 'heard';
  return isDeaf ? 'sent' : 'both';
}

function portOf(world: World, host: string, { name, network, cable }: Nic): DrawnPort {
  const { networks } = world.hardware;
  const isMute = dropsAll(world.hardware, host, network, 'from');
  const isDeaf = dropsAll(world.hardware, host, network, 'to');
  const hasOthers = othersIn(world.hardware, host, network).length > 0;
  return {
    kind: 'port',
    host,
    name,
    label: networks[network]?.label ?? network,
    switch: networks[network]?.switch ?? network,
    carries: carried(cable === 'plugged', isMute, isDeaf),
    harms: [
      { kind: 'cable', name, isDone: cable !== 'plugged' },
      ...(hasOthers
        ? [
            { kind: 'sending' as const, name: network, isDone: isMute },
            { kind: 'hearing' as const, name: network, isDone: isDeaf },
          ]
        : []),
    ],
  };
}

export function portsOf(world: World, { name, nics }: Host): readonly DrawnPort[] {
  return nics.map((nic) => portOf(world, name, nic));
}
