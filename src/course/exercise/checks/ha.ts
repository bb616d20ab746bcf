/** Checks of HA resources, rules and fencing. */
import { locateGuest } from '#simulator/guests/config.ts';
import { managerStatusOrEmpty, RULES, readText } from '#simulator/ha/live/files.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { dueReset } from '#simulator/ha/live/watchdog.ts';
import { readRules } from '#simulator/ha/rules/parse.ts';
import type { World } from '../exercise.ts';
import {
  answersOn,
  isLrmActive,
  isQuorate,
  isStartedByHa,
  prefersNode,
  staysAway,
} from '../facts/cluster.ts';
import { defineCheck, hostsOf } from './define.ts';

/** The nodes whose view of HA is current. */
const quorateNodes = (world: World): readonly string[] =>
  hostsOf(world).filter((node) => isQuorate(world, node));

const managerStatuses = (world: World) =>
  quorateNodes(world).map((seenBy) => managerStatusOrEmpty(world, seenBy));

const serviceId = (world: World, guest: string): string =>
  `${locateGuest(world, guest)?.type === 'lxc' ? 'ct' : 'vm'}:${guest}`;

function wasRecovered(world: World, guest: string): boolean {
  const sid = serviceId(world, guest);
  return world.events.some(
    ({ data }) => 'report' in data && data.report.type === 'recovered' && data.report.facts.sid === sid,
  );
}

export const HA_CHECKS = {
  'ha-started': defineCheck({
    parameters: { guest: 'guest', node: 'host?' },
    holds: (world, { guest, node }) =>
      quorateNodes(world).some((seenBy) =>
        hostsOf(world, node).some((host) => isStartedByHa(world, seenBy, host, serviceId(world, guest))),
      ),
    evidence: ['ha-manager status'],
    part: 'guest',
  }),
  'ha-resource': defineCheck({
    parameters: { guest: 'guest', state: 'text?' },
    holds: (world, { guest, state }) =>
      quorateNodes(world)
        .flatMap((seenBy) => resourcesOf(world, seenBy))
        .some(
          ({ sid, properties: { state: requested = 'started' } }) =>
            sid === serviceId(world, guest) && requested === (state ?? requested),
        ),
    evidence: ['ha-manager config'],
    part: 'guest',
  }),
  'ha-active': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => isLrmActive(world, node),
    evidence: ['ha-manager status'],
    part: 'host',
  }),
  'ha-error': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) =>
      managerStatuses(world).some(
        (status) => status.service_status[serviceId(world, guest)]?.state === 'error',
      ),
    evidence: ['ha-manager status'],
  }),
  'failed-over': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) =>
      hostsOf(world).some((host) => answersOn(world, host, guest)) && wasRecovered(world, guest),
    evidence: ['journalctl -u pve-ha-crm'],
    part: 'guest',
  }),
  'in-maintenance': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) =>
      managerStatuses(world).some((status) => status.node_status[node] === 'maintenance'),
    evidence: ['ha-manager status'],
  }),
  'watchdog-armed': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => dueReset(world, node) !== undefined,
    evidence: ['ha-manager status'],
  }),
  'ha-prefers': defineCheck({
    parameters: { guest: 'guest', node: 'host' },
    holds: (world, { guest, node }) =>
      quorateNodes(world).some((seenBy) => prefersNode(world, seenBy, serviceId(world, guest), node)),
    evidence: ['ha-manager rules config'],
    part: 'guest',
  }),
  'ha-rule': defineCheck({
    parameters: { guest: 'guest', type: 'text?' },
    holds: (world, { guest, type }) =>
      quorateNodes(world)
        .flatMap((seenBy) => readRules(readText(world, seenBy, RULES) ?? ''))
        .some(
          (rule) =>
            !rule.isDisabled &&
            rule.type === (type ?? rule.type) &&
            rule.resources.includes(serviceId(world, guest)),
        ),
    evidence: ['ha-manager rules config'],
    part: 'guest',
  }),
  'failback-off': defineCheck({
    parameters: { guests: 'guests' },
    holds: (world, { guests }) =>
      quorateNodes(world).some((seenBy) =>
        staysAway(world, seenBy, ...guests.map((guest) => serviceId(world, guest))),
      ),
    evidence: ['ha-manager config'],
    part: 'guest',
  }),
};
