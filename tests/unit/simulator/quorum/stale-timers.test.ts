/** A timer belongs to the process and the situation that started it, and has no effect once they are gone. */
import { expect, test } from 'vitest';
import type { EventType, TimerKind } from '#simulator/kernel/types.ts';
import { restartUnit, unitState } from '#simulator/os/units.ts';
import { reloadConfig } from '#simulator/quorum/operations.ts';
import type { WorldDriver } from '#tools/conformance/world-driver.ts';
import { clusterConfig, startCluster, viewOf } from './cluster.ts';
import { type Action, between, observe, pair, plug, start, stop, unplug, writeConfig } from './observe.ts';

const restart =
  (host: string, unit = 'corosync'): Action =>
  (ctx) =>
    restartUnit(ctx, host, unit);
const pidOf = ({ world }: WorldDriver, unit: string) => unitState(world, 'n1', unit)?.pid ?? 0;

/** Lets a timer of the given process on n1 expire, and returns the types of the events that follow at once. */
function expire(actor: WorldDriver, kind: TimerKind, pid: number): EventType[] {
  const { counter } = viewOf(actor, 1).ringId;
  const payload = {
    host: 'n1',
    pid,
    counter,
    hasVote: false,
    link: '2:0',
    isUp: false,
    ms: 1,
    retryMs: 1000,
  };
  return observe(actor, (ctx) => ctx.schedule(0, kind, payload), 1).all.map(({ type }) => type);
}

test.each<[TimerKind, string, EventType]>([
  ['quorum.link', 'corosync', 'quorum.link-down'],
  ['quorum.token-late', 'corosync', 'quorum.token-late'],
  ['quorum.token-lost', 'corosync', 'quorum.processor-failed'],
  ['quorum.last-man-standing', 'corosync', 'quorum.expected-votes'],
  ['quorum.device-silent', 'corosync', 'quorum.device-lost'],
  ['quorum.device-start', 'corosync-qdevice', 'quorum.device-registered'],
  ['quorum.device-connect', 'corosync-qdevice', 'quorum.device-connected'],
  ['quorum.device-report', 'corosync-qdevice', 'quorum.qnetd-vote'],
  ['quorum.device-answer', 'corosync-qdevice', 'quorum.device-vote'],
  ['quorum.device-closed', 'corosync-qdevice', 'quorum.device-disconnected'],
])('%s affects the running %s only if that process started it', (kind, unit, effect) => {
  const actor = pair();
  const oldPid = pidOf(actor, unit);
  observe(actor, restart('n1', unit));
  expect(expire(actor, kind, oldPid)).toEqual([]);
  expect(expire(actor, kind, pidOf(actor, unit))).toContain(effect);
});

test('the merge timer of an earlier process hastens no membership', () => {
  const actor = startCluster(2);
  const oldPid = pidOf(actor, 'corosync');
  observe(actor, restart('n1'));
  observe(actor, stop('n2'), 0);
  expect(expire(actor, 'quorum.merge', oldPid)).toEqual([]);
  expect(expire(actor, 'quorum.merge', pidOf(actor, 'corosync'))).toContain('quorum.membership');
});

test('the version check of an earlier process does not end its successor', () => {
  const actor = startCluster(2);
  const oldPid = pidOf(actor, 'corosync');
  observe(actor, restart('n1'));
  writeConfig(actor, ['n2'], { ...clusterConfig(2), configVersion: 2 });
  observe(actor, (ctx) => reloadConfig(ctx, 'n2'));
  expect(expire(actor, 'quorum.outdated', oldPid)).toEqual([]);
  expect(expire(actor, 'quorum.outdated', pidOf(actor, 'corosync'))).toContain('quorum.corosync-ended');
});

test('a reload that waits for the token ends with its process', () => {
  const reloadsAfter = (action: Action) => {
    const actor = startCluster(2);
    observe(actor, unplug('n2'), 0);
    observe(actor, (ctx) => reloadConfig(ctx, 'n1'), 0);
    return observe(actor, action).data('quorum.reloaded').length;
  };
  expect([reloadsAfter(() => {}), reloadsAfter(restart('n1'))]).toEqual([1, 0]);
});

test('a further failure starts the last-man-standing window again', () => {
  const actor = startCluster(5, { config: { lastManStanding: true } });
  observe(actor, stop('n5'), 6000);
  expect(observe(actor, stop('n4')).times('quorum.expected-votes')).toEqual([between(10_010, 10_030)]);
});

test('the wait for the QDevice ends with its answer, even if memberships follow each other quickly', () => {
  const actor = startCluster(4, { device: 'lms' });
  const first = observe(actor, stop('n4'), 30);
  expect(first.data('quorum.membership')).toMatchObject([{ waitsForDevice: true }]);
  const { data } = observe(actor, stop('n3'), 40_000);
  expect([data('quorum.synchronized').length, data('quorum.device-lost')]).toEqual([1, []]);
});

test('a restarted qnetd does not drop a client for the silence that its predecessor saw', () => {
  const actor = pair();
  observe(actor, unplug('n1'), 100);
  observe(actor, stop('w', 'corosync-qnetd'), 100);
  observe(actor, plug('n1'), 100);
  const { data } = observe(actor, start('w', 'corosync-qnetd'));
  expect([data('quorum.device-connected').length, data('quorum.qnetd-client-lost', 'w')]).toEqual([1, []]);
});
