/** Checks of membership, votes and links. */
import { hasDeviceVote, isQuorate, isUp, memberCount, votes } from '../facts/cluster.ts';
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
};
