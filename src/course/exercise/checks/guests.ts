/** Checks of guests and of what their clients noticed. */
import { answersOn, runsOn } from '../facts/cluster.ts';
import { outageMs } from '../facts/outages.ts';
import { defineCheck, hostsOf } from './define.ts';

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
  interrupted: defineCheck({
    parameters: { guest: 'guest', over: 'span' },
    holds: (world, { guest, over }) => outageMs(world, guest) > over,
    evidence: [],
    part: 'guest',
  }),
};
