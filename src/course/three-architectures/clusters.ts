/** The cluster of each architecture, and the names of the parts that faults target. */
import type { ClusterSpec } from '#simulator/scenario.ts';
import { LAB, labNode } from '#simulator/scenarios/lab-world.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import type { Architecture } from './architectures.ts';

export const CLUSTERS: Readonly<Record<Architecture, ClusterSpec>> = {
  'single-node': { ...LAB, name: 'single', hosts: [labNode(1)] },
  'dual-node': presets['pair-qdevice'],
  ceph: presets['trio-ceph'],
};

export interface ClusterParts {
  readonly nodes: readonly string[];
  /** The node that the guest starts on. Network cards and disks are those of this node. */
  readonly home: string;
  readonly witness: string | undefined;
  readonly nics: readonly string[];
  /** The card of Corosync's link 0. */
  readonly linkNic: string | undefined;
  readonly disks: readonly [string, string];
}

export function partsOf({ name, hosts, networks, cluster }: ClusterSpec): ClusterParts {
  const nodes = hosts.filter(({ role }) => role === 'pve');
  const [home] = nodes;
  const [first, second] = home?.disks ?? [];
  if (!home || !first || !second) throw new RangeError(`The first node of '${name}' needs two data disks.`);
  const connected = networks.filter((network) => network.name in home.addresses);
  const linkAddress = cluster?.nodes.find((node) => node.name === home.name)?.addresses[0];
  return {
    nodes: nodes.map((node) => node.name),
    home: home.name,
    witness: hosts.find(({ role }) => role === 'witness')?.name,
    nics: connected.map(({ nic }) => nic),
    linkNic: connected.find((network) => home.addresses[network.name] === linkAddress)?.nic,
    disks: [first.device, second.device],
  };
}
