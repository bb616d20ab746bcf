/** Checks of guests and of what their clients noticed. */
import { guestConfig, locateGuest } from '#simulator/guests/config.ts';
import { systemVolume } from '#simulator/guests/disks.ts';
import type { World } from '../exercise.ts';
import { answersOn, runsOn } from '../facts/cluster.ts';
import { outageMs } from '../facts/outages.ts';
import { hasBlankDisk, isNewGuest } from '../facts/since-start.ts';
import { defineCheck, hostsOf } from './define.ts';

function systemDisk(world: World, vmid: string): string | undefined {
  const found = locateGuest(world, vmid);
  const config = found && guestConfig(world, found.host, found.type, vmid, found.node);
  return found && config ? systemVolume(world, found.host, config)?.id : undefined;
}

export const GUEST_CHECKS = {
  'guest-runs': defineCheck({
    parameters: { guest: 'guest', node: 'host?' },
    holds: (world, { guest, node }) =>
      hostsOf(world, node).some((host) => answersOn(world, host, guest)) &&
      (!hasBlankDisk(world, guest) || isNewGuest(world, guest)),
    evidence: ['qm list', 'pct list'],
    part: 'guest',
  }),
  'guest-process': defineCheck({
    parameters: { guest: 'guest', node: 'host?' },
    holds: (world, { guest, node }) => hostsOf(world, node).some((host) => runsOn(world, host, guest)),
    evidence: ['qm list', 'pct list'],
    part: 'guest',
  }),
  'guest-on-storage': defineCheck({
    parameters: { guest: 'guest', storage: 'text?' },
    holds: (world, { guest, storage }) =>
      systemDisk(world, guest)?.startsWith(storage === undefined ? '' : `${storage}:`) === true,
    evidence: ['qm config', 'pct config'],
    part: 'guest',
  }),
  interrupted: defineCheck({
    parameters: { guest: 'guest', over: 'span' },
    holds: (world, { guest, over }) => outageMs(world, guest) > over,
    evidence: [],
    part: 'guest',
  }),
};
