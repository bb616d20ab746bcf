/** `pvenode wakeonlan`: powers on another node with a Wake-on-LAN packet. */
import { powerOn } from '#simulator/hardware/power.ts';
import { hasCarrier } from '#simulator/hardware/reachability.ts';
import { readNodeConfig } from '#simulator/pmxcfs/node-config.ts';
import { clusterNodes, validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { outgoingNic } from '../network/reach.ts';
import { macOf } from './node-config.ts';

const BROADCAST = '255.255.255.255';

/** Broadcasts the packet from the interface of the default route to all hosts on the same switch. */
function wake({ ctx, host }: Process, mac: string): void {
  const { world } = ctx;
  const from = outgoingNic(world, host, BROADCAST);
  if (from === undefined || !hasCarrier(world, from)) return;
  for (const machine of Object.values(world.hardware.hosts)) {
    const receivesPacket = machine.nics.some(
      (nic) =>
        nic.mac.toLowerCase() === mac.toLowerCase() && nic.network === from.network && hasCarrier(world, nic),
    );
    if (receivesPacket) powerOn(ctx, machine.name);
  }
}

function run(process: Process, node: string): number {
  if (node === 'localhost' || node === process.host) fail(`'${node}' is local node, cannot wake my self!`);
  if (!clusterNodes(process).includes(node)) fail(`no such cluster node '${node}'`);
  const mac =
    macOf(readNodeConfig(process.ctx.world, process.host, node)) ??
    fail(`No wake on LAN MAC address defined for '${node}'!`);
  wake(process, mac);
  process.out(`Wake on LAN packet send for '${mac}'\n`);
  return 0;
}

export const wakeCommand: CommandDeclaration = {
  words: ['wakeonlan'],
  implementedBy: 'PVE::API2::Nodes::Nodeinfo',
  arguments: [
    {
      name: 'node',
      type: 'string',
      refuse: validateNodeName,
      candidates: clusterNodes,
      description: 'Name of the node to power on.',
    },
  ],
  options: [],
  description: 'Power on another node with Wake-on-LAN.',
  run: (process, { text }) => catchPveError(process, () => syncProgram(() => run(process, text.node ?? ''))),
};
