/** Totem's membership protocol when changes overlap. Three nodes lose the token after 3125 ms, and then wait 3750 ms. */
import { expect, test } from 'vitest';
import { stopUnit } from '#simulator/os/units.ts';
import { setExpectedVotes } from '#simulator/quorum/operations.ts';
import type { WorldDriver } from '#tools/conformance/world-driver.ts';
import { clusterConfig, inject, memberIds, startCluster, viewOf } from './cluster.ts';
import { between, cut, observe, plug, ringsOf, start, stop, unplug, writeConfig } from './observe.ts';

const timersOf = ({ world }: WorldDriver) =>
  world.kernel.timers.filter(({ kind }) => kind.startsWith('quorum.'));

test('two nodes that leave together cause one membership at once', () => {
  const seen = observe(startCluster(4), (ctx) => {
    for (const host of ['n3', 'n4']) stopUnit(ctx, host, 'corosync');
  });
  expect(seen.data('quorum.membership')).toMatchObject([{ left: [3, 4], failed: [] }]);
  expect(seen.times('quorum.membership')).toEqual([between(10, 30)]);
});

test('a leave during a failure ends no wait for the failed node', () => {
  const actor = startCluster(3);
  observe(actor, unplug('n3'), 1000);
  const seen = observe(actor, stop('n2'));
  expect(seen.data('quorum.membership')).toMatchObject([{ left: [2, 3], failed: [3] }]);
  expect(seen.times('quorum.membership')).toEqual([between(3760, 3780)]);
});

test('a node that returns before the consensus timeout never leaves', () => {
  const actor = startCluster(3, { config: { consensusMs: 10_000 } });
  observe(actor, unplug('n3'), 4000);
  const seen = observe(actor, plug('n3'));
  const upMs = Math.max(...['n1', 'n2', 'n3'].flatMap((host) => seen.times('quorum.link-up', host)));
  expect(seen.data('quorum.membership')).toMatchObject([{ joined: [], left: [] }]);
  expect(seen.times('quorum.membership')).toEqual([between(1800, upMs + 50)]);
  expect(timersOf(actor)).toEqual([]);
});

test('a node that appears during the wait for another joins the same membership, and restarts the wait', () => {
  const actor = startCluster(3);
  observe(actor, stop('n2'));
  observe(actor, unplug('n3'), 3000);
  const seen = observe(actor, start('n2'));
  const [upMs = 0] = seen
    .times('quorum.link-up')
    .concat(seen.times('quorum.link-up', 'n2'))
    .sort((a, b) => b - a);
  expect(ringsOf(seen)).toEqual(['12']);
  expect(seen.times('quorum.membership')).toEqual([between(upMs + 3750, upMs + 3750 + 450)]);
});

test('each partition waits for its own consensus timeout', () => {
  const actor = startCluster(4);
  observe(actor, {
    kind: 'partition',
    groups: [
      ['n1', 'n2'],
      ['n3', 'n4'],
    ],
  });
  observe(actor, unplug('n2'), 2000);
  const { times } = observe(actor, unplug('n4'));
  expect([times('quorum.membership'), times('quorum.membership', 'n3')]).toEqual([
    [between(4850, 5050)],
    [between(6850, 7050)],
  ]);
});

test('a merged ring counts on from the highest counter, and leaves others alone', () => {
  const actor = startCluster(4);
  observe(actor, unplug('n4'));
  observe(actor, unplug('n3'));
  const { counter } = viewOf(actor, 1).ringId;
  const seen = observe(actor, plug('n4'));
  expect(seen.data('quorum.membership', 'n4').at(-1)?.ring).toEqual({
    lowestNodeId: 1,
    counter: counter + 4,
    members: [1, 2, 4],
  });
  expect(ringsOf(seen, 'n3')).toEqual([]);
});

test('a ring is named after its lowest node, whichever started first', () => {
  const actor = startCluster(3, { isIdle: true });
  for (const host of ['n3', 'n2', 'n1']) observe(actor, start(host));
  expect(viewOf(actor, 3)).toMatchObject({
    ringId: { lowestNodeId: 1 },
    members: [{ nodeId: 1 }, { nodeId: 2 }, { nodeId: 3 }],
  });
});

test('a node that left and came back can still fail', () => {
  const actor = startCluster(3);
  observe(actor, stop('n3'));
  observe(actor, start('n3'));
  expect(observe(actor, unplug('n3')).data('quorum.membership')).toMatchObject([{ left: [3], failed: [3] }]);
});

test('a node that has failed delays no later membership', () => {
  const actor = startCluster(3);
  observe(actor, unplug('n3'));
  expect(observe(actor, stop('n2')).times('quorum.membership')).toEqual([between(10, 30)]);
});

test('a commit token that gets stuck times out like any token, but reports no failed processor', () => {
  const actor = startCluster(3);
  const { data } = observe(actor, cut('n2', 'n3'), 3200);
  expect(['n1', 'n2', 'n3'].map((host) => data('quorum.processor-failed', host).length)).toEqual([1, 0, 0]);
  const seen = observe(actor, () => {}, 30_000);
  expect(seen.data('quorum.token-late').length).toBeGreaterThan(0);
  expect(seen.data('quorum.processor-failed')).toEqual([]);
  inject(actor, { kind: 'heal' });
  observe(actor, () => {});
  expect([memberIds(viewOf(actor, 3)), timersOf(actor)]).toEqual([[1, 2, 3], []]);
});

test('a crash during a wait leaves no timer behind, and is reported as a crash', () => {
  const actor = startCluster(2);
  observe(actor, unplug('n2'), 500);
  const { data } = observe(actor, { kind: 'kill-unit', host: 'n1', unit: 'corosync' }, 0);
  expect(data('quorum.corosync-ended')).toMatchObject([{ reason: 'crash' }]);
  expect(JSON.stringify(timersOf(actor))).not.toContain('"n1"');
});

test('a restart during start-up leaves one process, which becomes ready in its own time', () => {
  const actor = startCluster(1, { isIdle: true });
  observe(actor, start('n1'), 300);
  observe(actor, stop('n1'), 0);
  expect(observe(actor, start('n1')).times('quorum.corosync-ready')).toEqual([between(350, 480)]);
});

test('a host that takes a peer’s address and id for itself gets no link', () => {
  const actor = startCluster(3, { isIdle: true });
  const config = clusterConfig(3);
  writeConfig(actor, ['n3'], {
    ...config,
    nodes: config.nodes.map((node) => ({ ...node, name: ['n1', 'n3', 'n2'][node.nodeId - 1] ?? '' })),
  });
  observe(actor, start('n1'));
  const { data } = observe(actor, start('n3'));
  expect([data('quorum.link-up'), data('quorum.link-up', 'n3')]).toEqual([[], []]);
});

test('a command reaches a member by way of its neighbours, but no node that is cut off', () => {
  const actor = startCluster(4);
  const expecting = (votes: number) => {
    actor.act((ctx) => setExpectedVotes(ctx, 'n1', votes));
    return [2, 3, 4].map((id) => viewOf(actor, id).expectedVotes);
  };
  observe(actor, cut('n1', 'n3'));
  expect(expecting(5)).toEqual([5, 5, 5]);
  inject(actor, unplug('n4'));
  expect(expecting(6)).toEqual([6, 5, 5]);
});
