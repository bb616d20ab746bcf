/** Names the network that carries a Corosync link. */
import type { World } from '../cluster.ts';
import { findAddress } from '../hardware/reachability.ts';

/** The label of the link's network, such as `Corosync 2` for link 1. Undefined if no node is configured for it. */
export function linkNetwork(world: World, linkNumber: number): string | undefined {
  const [network = ''] = Object.values(world.quorum.corosync)
    .flatMap(({ config }) => config.nodes)
    .flatMap(({ addresses }) => findAddress(world, addresses[linkNumber] ?? '')?.nic.network ?? []);
  return world.hardware.networks[network]?.label;
}
