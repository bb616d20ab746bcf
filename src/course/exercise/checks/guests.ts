/** Checks of guests, their replication and HA. */
import { locateGuest } from '../../../simulator/guests/config.ts';
import { localJobs } from '../../../simulator/replication/due.ts';
import type { World } from '../exercise.ts';
import { answersOn, isLrmActive, isQuorate, isStartedByHa, prefersNode, runsOn } from '../facts/cluster.ts';
import { defineCheck } from './define.ts';

const hostsOf = (world: World, node?: string): readonly string[] =>
  node ? [node] : Object.keys(world.hardware.hosts);

/** The nodes whose view of HA is current. */
const quorateNodes = (world: World): readonly string[] =>
  hostsOf(world).filter((node) => isQuorate(world, node));

const serviceId = (world: World, guest: string): string =>
  `${locateGuest(world, guest)?.type === 'lxc' ? 'ct' : 'vm'}:${guest}`;

export const GUEST_CHECKS = {
  'guest-runs': defineCheck({
    parameters: { guest: 'guest', node: 'host?' },
    holds: (world, { guest, node }) => hostsOf(world, node).some((host) => answersOn(world, host, guest)),
    evidence: ['qm list', 'pct list'],
    part: 'guest',
  }),
  'guest-process': defineCheck({
    parameters: { guest: 'guest', node: 'host?' },
    holds: (world, { guest, node }) => hostsOf(world, node).some((host) => runsOn(world, host, guest)),
    evidence: ['qm list', 'pct list'],
    part: 'guest',
  }),
  replicated: defineCheck({
    parameters: { guest: 'guest', to: 'host?' },
    holds: (world, { guest, to }) =>
      hostsOf(world)
        .flatMap((host) => localJobs(world, host))
        .some(
          ({ job, state }) =>
            job.guest === guest &&
            job.target === (to ?? job.target) &&
            state.fail_count === 0 &&
            state.last_sync > 0,
        ),
    evidence: ['pvesr status'],
    part: 'guest',
  }),
  'ha-started': defineCheck({
    parameters: { guest: 'guest', node: 'host?' },
    holds: (world, { guest, node }) =>
      quorateNodes(world).some((seenBy) =>
        hostsOf(world, node).some((host) => isStartedByHa(world, seenBy, host, serviceId(world, guest))),
      ),
    evidence: ['ha-manager status'],
    part: 'guest',
  }),
  'ha-active': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => isLrmActive(world, node),
    evidence: ['ha-manager status'],
    part: 'host',
  }),
  'ha-prefers': defineCheck({
    parameters: { guest: 'guest', node: 'host' },
    holds: (world, { guest, node }) =>
      quorateNodes(world).some((seenBy) => prefersNode(world, seenBy, serviceId(world, guest), node)),
    evidence: ['ha-manager rules config'],
    part: 'guest',
  }),
};
