/** Checks of membership, votes and links. */
import { findAddress } from '#simulator/hardware/reachability.ts';
import { CERTIFICATES } from '#simulator/quorum/qdevice-requirements.ts';
import { corosyncConfig, quorumView } from '#simulator/quorum/views.ts';
import {
  areInOneCluster,
  connectedLinks,
  hasDeviceVote,
  isQuorate,
  isUp,
  linkAddresses,
  memberCount,
  votes,
} from '../facts/cluster.ts';
import { defineCheck } from './define.ts';

export const CLUSTER_CHECKS = {
  quorate: defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => isUp(world, node) && isQuorate(world, node),
    evidence: ['pvecm status'],
    part: 'host',
  }),
  'qdevice-votes': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => hasDeviceVote(world, node),
    evidence: ['pvecm status'],
    part: 'qdevice',
  }),
  'total-votes': defineCheck({
    parameters: { node: 'host', count: 'number' },
    holds: (world, { node, count }) => votes(world, node)?.total === count,
    evidence: ['pvecm status'],
    part: 'host',
  }),
  'expected-votes': defineCheck({
    parameters: { node: 'host', count: 'number' },
    holds: (world, { node, count }) => votes(world, node)?.expected === count,
    evidence: ['pvecm status'],
    part: 'host',
  }),
  members: defineCheck({
    parameters: { node: 'host', count: 'number' },
    holds: (world, { node, count }) => memberCount(world, node) === count,
    evidence: ['pvecm status'],
    part: 'host',
  }),
  'in-cluster': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => areInOneCluster(world, node),
    evidence: ['pvecm status'],
    part: 'host',
    isLocal: true,
  }),
  'node-missing': defineCheck({
    parameters: { node: 'host', peer: 'host' },
    holds: (world, { node, peer }) => {
      const peerId = corosyncConfig(world, node)?.nodes.find(({ name }) => name === peer)?.nodeId;
      const members = quorumView(world, node)?.members;
      return peerId !== undefined && members?.every(({ nodeId }) => nodeId !== peerId) === true;
    },
    evidence: ['pvecm nodes'],
    part: 'host',
  }),
  'link-address': defineCheck({
    parameters: { node: 'host', link: 'number', address: 'text' },
    holds: (world, { node, link, address }) =>
      corosyncConfig(world, node)?.nodes.find(({ name }) => name === node)?.addresses[link] === address,
    evidence: ['cat /etc/pve/corosync.conf'],
  }),
  'link-addresses': defineCheck({
    parameters: { node: 'host', first: 'text', second: 'text' },
    holds: (world, { node, first, second }) => {
      const addresses = linkAddresses(world, node);
      return addresses.length === 2 && addresses.includes(first) && addresses.includes(second);
    },
    evidence: ['cat /etc/pve/corosync.conf'],
    part: 'link',
  }),
  'link-mismatched': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => {
      const [first, ...others] = corosyncConfig(world, node)?.nodes ?? [];
      const networkOf = (address = ''): string | undefined => findAddress(world, address)?.nic.network;
      return Object.entries(first?.addresses ?? {}).some(([link, address]) =>
        others.some(({ addresses }) => networkOf(addresses[Number(link)]) !== networkOf(address)),
      );
    },
    evidence: [],
  }),
  'links-configured': defineCheck({
    parameters: { node: 'host', count: 'number' },
    holds: (world, { node, count }) => linkAddresses(world, node).length >= count,
    evidence: ['cat /etc/pve/corosync.conf'],
    part: 'link',
  }),
  'links-connected': defineCheck({
    parameters: { node: 'host', count: 'number' },
    holds: (world, { node, count }) => connectedLinks(world, node) === count,
    evidence: ['corosync-cfgtool -s'],
    part: 'link',
  }),
  'qdevice-setup-aborted': defineCheck({
    parameters: { node: 'host' },
    // Require idle terminals: a setup that is still running also has certificates but no configuration yet.
    holds: (world, { node }) =>
      world.os[node]?.files[CERTIFICATES.trusted] !== undefined &&
      corosyncConfig(world, node)?.device === undefined &&
      Object.values(world.shell.sessions).every(({ mode }) => mode !== 'busy'),
    evidence: [],
  }),
};
