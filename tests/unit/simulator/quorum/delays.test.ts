/**
 * The earliest and the latest moment at which each change is noticed. Two nodes have a token timeout of 3000 ms and a
 * consensus timeout of 3600 ms.
 */
import { expect, test } from 'vitest';
import type { EventType } from '#simulator/kernel/types.ts';
import { dropFile } from '#simulator/os/files/local-space.ts';
import { CERTIFICATES } from '#simulator/quorum/qdevice-requirements.ts';
import type { WorldDriver } from '#tools/conformance/world-driver.ts';
import { startCluster } from './cluster.ts';
import { type Action, cut, observe, pair, plug, start, stop, unplug } from './observe.ts';

type Step = [action: Action, thenWaitMs: number];
type Case = [name: string, before: Step[], action: Action, type: EventType, earliest: number, latest: number];

/** The earliest and latest time from the action to the event, with all random delays at one end of their range. */
function extremes(create: () => WorldDriver, steps: Step[], action: Action, type: EventType, host = 'n1') {
  const times = [Math.min, Math.max].map((pick) => {
    const actor = create();
    actor.act((ctx) => {
      ctx.randomInt = (_, least, most) => pick(least, most);
    });
    for (const [step, ms] of steps) observe(actor, step, ms);
    return observe(actor, action, 13_000).times(type, host)[0] ?? Number.NaN;
  });
  return times.sort((a, b) => a - b);
}

const crash = (host: string, unit = 'corosync'): Action => ({ kind: 'kill-unit', host, unit });

test.each<Case>([
  ['its own start', [[stop('n1'), 5000]], start('n1'), 'quorum.corosync-ready', 350, 480],
  ['a lost token', [], unplug('n2'), 'quorum.processor-failed', 2700, 2900],
  ['a pulled cable', [], unplug('n2'), 'quorum.link-down', 960, 1500],
  ['the link to a crashed peer', [], crash('n2'), 'quorum.link-down', 90, 900],
  ['the link to a stopped peer', [], stop('n2'), 'quorum.link-down', 810, 1700],
  ['a leave message', [], stop('n2'), 'quorum.membership', 10, 30],
  ['a started peer', [[stop('n2'), 5000]], start('n2'), 'quorum.link-up', 350 + 1620, 480 + 1980],
  ['a restored link', [[unplug('n2'), 9000]], plug('n2'), 'quorum.link-up', 1800, 2460],
  ['another ring', [[unplug('n2'), 9000]], plug('n2'), 'quorum.membership', 1800 + 150, 2460 + 450],
  [
    'a peer that is still gathering',
    [[unplug('n2'), 3000]],
    plug('n2'),
    'quorum.membership',
    1800 + 1,
    2460 + 50,
  ],
])('corosync notices %s', (_, before, action, type, earliest, latest) => {
  expect(extremes(() => startCluster(2), before, action, type)).toEqual([earliest, latest]);
});

test('a gathering node notices a crash with its next join messages', () => {
  const three = () => startCluster(3);
  expect(extremes(three, [[unplug('n3'), 4000]], crash('n2'), 'quorum.link-down')).toEqual([20, 100]);
});

test('a new ring is noticed by its neighbour within milliseconds, which starts the next consensus timeout', () => {
  const three = () =>
    startCluster(3, { config: { consensusMs: 4000, tokenMs: 3000, tokenCoefficientMs: 0 } });
  // Nodes 1 and 2 form a ring 6700 to 6900 ms after the cut, and node 2 still reaches node 3.
  const times = extremes(three, [[cut('n1', 'n3'), 7000]], () => {}, 'quorum.membership');
  expect(times).toEqual([3700 + 4, 3900 + 2]);
});

test('a stuck commit token passes a restored link with its next retransmission', () => {
  const three = () => startCluster(3, { config: { tokenMs: 4200, tokenCoefficientMs: 0 } });
  const times = extremes(three, [[cut('n2', 'n3'), 2200]], { kind: 'heal' }, 'quorum.membership');
  // The link is up after 2520 to 3444 ms, and node 2 retransmits the token within 1000 ms.
  expect(times).toEqual([2520 + 1, 3444 + 1000]);
});

test.each<Case>([
  [
    'connects',
    [[stop('n1', 'corosync-qdevice'), 1000]],
    start('n1', 'corosync-qdevice'),
    'quorum.device-connected',
    40,
    140,
  ],
  [
    'has its vote',
    [[stop('n1', 'corosync-qdevice'), 1000]],
    start('n1', 'corosync-qdevice'),
    'quorum.device-vote',
    40 + 10,
    140 + 250,
  ],
  ['confirms a new membership', [], stop('n2'), 'quorum.synchronized', 10 + 5 + 10, 30 + 40 + 250],
  ['sees qnetd close', [], stop('w', 'corosync-qnetd'), 'quorum.device-disconnected', 8, 8],
  ['tries again', [], stop('w', 'corosync-qnetd'), 'quorum.device-unreachable', 8 + 2000, 8 + 2500],
  ['misses the heartbeat', [], unplug('w'), 'quorum.device-disconnected', 11_000, 12_000],
])('the QDevice %s in time', (_, before, action, type, earliest, latest) => {
  expect(extremes(pair, before, action, type)).toEqual([earliest, latest]);
});

test('votequorum misses a crashed QDevice after one to two polling intervals', () => {
  const withoutRestart = () => {
    const actor = pair();
    dropFile(actor.world.os.n1?.files ?? {}, CERTIFICATES.trusted);
    return actor;
  };
  const times = extremes(withoutRestart, [], crash('n1', 'corosync-qdevice'), 'quorum.device-lost');
  expect(times).toEqual([5000, 10_000]);
});

test('qnetd drops a silent client before that client gives up', () => {
  expect(extremes(pair, [], unplug('n1'), 'quorum.qnetd-client-lost', 'w')).toEqual([9100, 10_100]);
});
