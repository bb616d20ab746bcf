/** Addresses of the course's lab as the wiring plan shows them, read from the scenario that the terminals start with. */
import { presets } from '#simulator/scenarios/presets.ts';
import type { Addresses } from '#widgets/figures/dual-node/wiring-parts.tsx';

const { hosts } = presets['pair-qdevice'];
const NETWORKS = ['lan', 'corosync0', 'corosync1'];

function labAddress(host: string, network: string): string {
  const address = hosts.find((one) => one.name === host)?.addresses[network];
  if (!address) throw new Error(`The lab has no host '${host}' in the network '${network}'.`);
  return address;
}

export const LAB_ADDRESSES: Addresses = {
  nodes: ['PMX1', 'PMX2'].map((host) => NETWORKS.map((network) => labAddress(host, network))),
  qdevice: { name: 'zeuge', address: labAddress('zeuge', 'lan') },
};
