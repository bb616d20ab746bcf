/** What counts as a working ring, and what waits while one member is no longer part of it. */
import { describe, expect, test } from 'vitest';
import { connectionsOf, runningProcesses } from '#simulator/quorum/paths.ts';
import { reportToQnetd } from '#simulator/quorum/qdevice.ts';
import { isRingIntact, ringPeers } from '#simulator/quorum/rings.ts';
import type { CorosyncProcess } from '#simulator/quorum/state.ts';
import { finishSync } from '#simulator/quorum/sync.ts';
import { startCluster } from './cluster.ts';
import { observe, pair, start } from './observe.ts';

/** A pair whose second node has been changed. */
function pairWith(change: Partial<CorosyncProcess>) {
  const actor = pair();
  const { all, connected } = connectionsOf(actor.world);
  const [first, second] = all;
  if (!first || !second) throw new Error('The pair does not run.');
  Object.assign(second.process, change);
  return { actor, first, second, intact: () => all.map((own) => isRingIntact(own, all, connected)) };
}

test('a ring is intact only while all members work in it', () => {
  expect(pairWith({}).intact()).toEqual([true, true]);
  const { actor, first, intact } = pairWith({ ring: { lowestNodeId: 2, counter: 99, members: [2] } });
  expect([intact(), ringPeers(actor.world, first)]).toEqual([[false, true], []]);
});

describe('while a member gathers', () => {
  test('the token stands still', () => {
    expect(pairWith({ phase: 'gather' }).intact()).toEqual([false, false]);
  });

  test('no synchronisation finishes', () => {
    const { actor, first } = pairWith({ phase: 'gather', isSyncing: true });
    expect(observe(actor, (ctx) => finishSync(ctx, first), 0).all).toEqual([]);
  });

  test('its QDevice reports nothing', () => {
    const { actor } = pairWith({ phase: 'gather' });
    const pid = actor.world.quorum.qdevices.n2?.pid ?? 0;
    expect(observe(actor, (ctx) => reportToQnetd(ctx, 'n2', pid), 0).all).toEqual([]);
  });
});

test('processes are handled in the order of their ids, whichever started first', () => {
  const actor = startCluster(3, { isIdle: true });
  for (const host of ['n2', 'n3', 'n1']) observe(actor, start(host), 500);
  expect(runningProcesses(actor.world).map(({ host }) => host)).toEqual(['n1', 'n2', 'n3']);
});
