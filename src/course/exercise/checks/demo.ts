/** Checks that the live demo makes while it builds its cluster. */
import { haveSameSnapshot, haveSameVersion, isInCluster, roundTripMs } from '../facts/cluster.ts';
import { defineCheck } from './define.ts';

export const DEMO_CHECKS = {
  'same-version': defineCheck({
    parameters: { nodes: 'hosts' },
    holds: (world, { nodes }) => haveSameVersion(world, ...nodes),
    evidence: ['pveversion'],
  }),
  'round-trip': defineCheck({
    parameters: { from: 'host', to: 'host', network: 'text', below: 'span' },
    holds: (world, { from, to, network, below }) => (roundTripMs(world, from, to, network) ?? below) < below,
    evidence: ['ping'],
    part: 'link',
  }),
  'cluster-name': defineCheck({
    parameters: { node: 'host', name: 'text' },
    holds: (world, { node, name }) => isInCluster(world, node, name),
    evidence: ['pvecm status'],
    part: 'host',
  }),
  'same-snapshot': defineCheck({
    parameters: { volume: 'text', nodes: 'hosts' },
    holds: (world, { volume, nodes }) => haveSameSnapshot(world, volume, ...nodes),
    evidence: ['zfs list -t snapshot -o name,guid'],
  }),
};
