/** Translates a failure in the report into faults in the simulated copy. */
import type { Fault } from '#simulator/hardware/types.ts';
import type { Cluster } from '../assumptions.ts';
import { cablesDown, qdeviceName } from '../report/failures.ts';
import type { Failure } from '../report/types.ts';
import { type Cable, cablesOf } from './cabling.ts';
import { osdFaults } from './ceph.ts';
import { disksOf } from './hardware.ts';
import { type CopiedNetwork, networksOf } from './networks.ts';
import { serverOf, serversOf } from './servers.ts';

/**
 * Returns the faults that take down the given cables: a switch failure if a network loses all of its cables,
 * otherwise unplugged NICs.
 */
export function networkFaults(networks: readonly CopiedNetwork[], down: readonly Cable[]): Fault[] {
  return networks.flatMap(({ name, nic, cables }): Fault[] => {
    const hit = cables.filter((cable) =>
      down.some((each) => each.node === cable.node && each.name === cable.name),
    );
    if (hit.length === cables.length) return [{ kind: 'switch-off', switch: name }];
    return hit.map(({ node }) => ({ kind: 'unplug', host: node, nic }));
  });
}

/**
 * Returns the faults that power off a node. A QDevice that runs on the node is simulated as a separate machine, so it
 * is powered off too.
 */
export function nodeFaults({ inventory, assumptions }: Cluster, node: string): Fault[] {
  const hasQdevice = assumptions.hasQdevice && inventory.qdeviceNode === node;
  return [node, ...(hasQdevice ? [qdeviceName(inventory)] : [])].map((host) => ({ kind: 'power-off', host }));
}

/** Returns the faults that reproduce a failure, or an empty list if it cannot be simulated. */
export function faultsOf(cluster: Cluster, failure: Failure): Fault[] {
  const { kind, node: host = '', disks = [] } = failure;
  if (kind === 'qdevice') return [{ kind: 'power-off', host }];
  if (kind === 'node') {
    const served = serversOf(cluster.inventory).filter(({ storages }) => storages[0]?.serverNode === host);
    return [
      ...nodeFaults(cluster, host),
      ...served.map(({ name }): Fault => ({ kind: 'power-off', host: name })),
    ];
  }
  if (kind === 'osd') return osdFaults(cluster, failure);
  if (kind === 'disk')
    return disksOf(cluster, host)
      .filter(({ physical, isFailed }) => physical === disks[0] && !isFailed)
      .map(({ disk }) => ({ kind: 'pull-disk', host, disk: disk.device }));
  const server = kind === 'storage' ? serverOf(cluster.inventory, failure.storages?.[0]) : undefined;
  if (server) return [{ kind: 'power-off', host: server.name }];
  return networkFaults(networksOf(cluster), cablesDown(cablesOf(cluster), failure));
}
