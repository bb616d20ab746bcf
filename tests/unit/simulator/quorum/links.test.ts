/** knet's links: which ones work, how soon a change is noticed, and what it does to the ring. */
import { describe, expect, test } from 'vitest';
import { isQuorate, isRegrouping, linkViews, nodeName, shownRing } from '#simulator/quorum/views.ts';
import { clusterConfig, inject, memberIds, startCluster, viewOf, wait } from './cluster.ts';
import {
  type Action,
  between,
  observe,
  plug,
  start,
  startTwoLinks,
  stop,
  twoLinkConfig,
  unplug,
  writeConfig,
} from './observe.ts';

const KILL: Action = { kind: 'kill-unit', host: 'n2', unit: 'corosync' };
const STOP = stop('n2');
const START = start('n2');

describe('with a token timeout of 30 s', () => {
  const patient = () => startCluster(2, { config: { tokenMs: 30_000 } });

  test.each<[string, Action, number, number]>([
    ['a pulled cable', unplug('n2'), 9600, 15_000],
    ['a host without power', { kind: 'power-off', host: 'n2' }, 9600, 15_000],
    ['a closed port', KILL, 900, 9000],
    ['a clean shutdown', STOP, 810, 1700],
  ])('the link goes down after %s', (_, action, least, most) => {
    expect(observe(patient(), action).times('quorum.link-down')).toEqual([between(least, most)]);
  });

  test('a closed port is noticed by the next join message while a membership forms', () => {
    const actor = startCluster(3, { config: { tokenMs: 30_000 } });
    observe(actor, unplug('n3'), 31_000);
    expect(observe(actor, KILL).times('quorum.link-down')).toEqual([between(20, 100)]);
  });

  test.each<[string, Action, Action, number, number]>([
    ['a cable is back', unplug('n2'), plug('n2'), 18_000, 24_600],
    ['the peer has started', STOP, START, 16_500, 20_300],
  ])('the link comes up once %s, and the rings merge at once', (_, fault, repair, least, most) => {
    const actor = patient();
    observe(actor, fault, 90_000);
    const { times } = observe(actor, repair, 30_000);
    const upMs = [...times('quorum.link-up'), ...times('quorum.link-up', 'n2')];
    expect(upMs).toEqual([between(least, most), between(least, most)]);
    expect(times('quorum.membership')).toEqual([between(Math.max(...upMs) + 150, Math.max(...upMs) + 450)]);
  });
});

test('a short interruption goes unnoticed', () => {
  const actor = startCluster(2);
  observe(actor, unplug('n2'), 500);
  expect(observe(actor, plug('n2')).journal()).toEqual([]);
});

test('a second interruption is noticed like the first', () => {
  const actor = startCluster(2);
  observe(actor, unplug('n2'), 500);
  observe(actor, plug('n2'));
  expect(observe(actor, unplug('n2')).times('quorum.link-down')).toEqual([between(960, 1500)]);
});

test('a further change to the network restarts no timeout', () => {
  const actor = startCluster(2);
  observe(actor, unplug('n2'), 900);
  const { times } = observe(actor, unplug('w'));
  expect(times('quorum.link-down')).toEqual([between(60, 600)]);
  expect(times('quorum.token-late')).toEqual([between(1050, 1250)]);
  expect(times('quorum.processor-failed')).toEqual([between(1800, 2000)]);
  expect(times('quorum.membership')).toEqual([between(5400, 5600)]);
});

test('the old membership is shown until the new one stands, which names the lost token as its cause', () => {
  const actor = startCluster(3);
  expect(isRegrouping(actor.world, 'n2')).toBe(false);
  const [failure] = observe(actor, unplug('n3'), 4000).events('quorum.processor-failed');
  expect(isRegrouping(actor.world, 'n2')).toBe(true);
  const ring = shownRing(actor.world, 'n2');
  expect(ring && [ring.memberIds, nodeName(ring, 3), nodeName(ring, 4)]).toEqual([[1, 2, 3], 'n3', '']);
  const { events } = observe(actor, () => {});
  const [membership] = events('quorum.membership', 'n3');
  const [lost] = events('quorum.lost', 'n3');
  expect(events('quorum.membership', 'n2')).toMatchObject([{ cause: failure?.seq }]);
  expect(lost).toMatchObject({ cause: membership?.seq, data: { votes: 1, quorum: 2 } });
  expect(events('quorum.synchronized', 'n3')).toMatchObject([{ cause: lost?.seq }]);
  expect(['n2', 'n3'].map((host) => isQuorate(actor.world, host))).toEqual([true, false]);
  expect(viewOf(actor, 3)).toMatchObject({
    isBlocked: true,
    flags: [],
    members: [{ name: 'n3', isLocal: true }],
  });
  expect(observe(actor, plug('n3')).events('quorum.membership')[0]?.cause).not.toBe(failure?.seq);
  expect(actor.world.quorum.corosync.n1?.joinCounts).toMatchObject({ 1: 1, 3: 2 });
});

test('a restarted node counts its rings on, and a stopped one shows nothing', () => {
  const actor = startCluster(2);
  const { counter } = viewOf(actor, 2).ringId;
  observe(actor, STOP);
  expect([
    shownRing(actor.world, 'n2'),
    linkViews(actor.world, 'n2'),
    isRegrouping(actor.world, 'n2'),
  ]).toEqual([undefined, [], true]);
  expect(observe(actor, START).data('quorum.membership', 'n2')[0]?.ring.counter).toBe(counter + 5);
});

describe('two links', () => {
  test.each([
    [undefined, 0, 1],
    [{ 1: 5 }, 1, 5],
    [{ 0: 0 }, 1, 1],
  ])(
    'with the priorities %j prefer link %i, and keep the ring while one fails',
    (linkPriorities, bestLink, priority) => {
      const actor = startTwoLinks(2, { config: { linkPriorities } });
      const lost = observe(actor, unplug('n2', 'eno2'));
      expect(lost.data('quorum.link-down')).toMatchObject([{ peerNodeId: 2, linkNumber: 1, bestLink: 0 }]);
      expect(lost.data('quorum.membership')).toEqual([]);
      expect(observe(actor, plug('n2', 'eno2')).data('quorum.link-up')).toMatchObject([
        { bestLink, priority },
      ]);
    },
  );

  test('are listed by peer and number, with a small MTU until it is probed', () => {
    const actor = startTwoLinks(3);
    const [first, ...others] = observe(actor, unplug('n2', 'eno2')).times('quorum.link-down', 'n2');
    expect(others).toEqual([first]);
    const views = () => linkViews(actor.world, 'n2');
    expect(
      views().map((link) => `${link.localAddress} ${link.peerAddress} ${link.isEnabled} ${link.isConnected}`),
    ).toEqual([
      '10.0.0.2 10.0.0.1 true true',
      '10.0.1.2 10.0.1.1 true false',
      '10.0.0.2 10.0.0.3 true true',
      '10.0.1.2 10.0.1.3 true false',
    ]);
    inject(actor, plug('n2', 'eno2'));
    for (let step = 0; step < 30 && !views()[1]?.isConnected; step++) wait(actor, 100);
    expect(views()[1]?.mtu).toBe(469);
    wait(actor, 1000);
    expect(views()[1]?.mtu).toBe(1397);
  });

  test.each([
    ['another address for its peer', { 1: '10.0.1.9', 2: '10.0.1.2' }],
    ['another address for itself', { 1: '10.0.1.1', 2: '10.0.1.9' }],
  ])('need matching addresses, so a node with %s gets only one', (_, second: Record<number, string>) => {
    const actor = startTwoLinks(2);
    observe(actor, STOP);
    const config = twoLinkConfig(2);
    const nodes = config.nodes.map((node) => ({
      ...node,
      addresses: { ...node.addresses, 1: second[node.nodeId] ?? '' },
    }));
    writeConfig(actor, ['n2'], { ...config, nodes });
    observe(actor, START);
    for (const host of ['n1', 'n2'])
      expect(linkViews(actor.world, host).map(({ isConnected }) => isConnected)).toEqual([true, false]);
  });
});

test('a link carries nothing between addresses in different networks', () => {
  const actor = startTwoLinks(2, { isIdle: true });
  const config = twoLinkConfig(2);
  const crossed = { 0: '10.0.1.2', 1: '10.0.0.2' };
  const nodes = config.nodes.map((node) => (node.nodeId === 2 ? { ...node, addresses: crossed } : node));
  writeConfig(actor, ['n1', 'n2'], { ...config, nodes });
  observe(actor, start('n1'));
  expect(observe(actor, START).data('quorum.link-up')).toEqual([]);
});

test('a peer has only the links for which it has an address, and peers are listed by id', () => {
  const actor = startTwoLinks(1, { isIdle: true });
  const config = twoLinkConfig(1);
  const peers = [
    { name: 'a', nodeId: 3, votes: 1, addresses: { 0: '10.0.0.3' } },
    { name: 'b', nodeId: 2, votes: 1, addresses: { 1: '10.0.1.2' } },
  ];
  writeConfig(actor, ['n1'], { ...config, nodes: [...config.nodes, ...peers] });
  observe(actor, start('n1'));
  expect(linkViews(actor.world, 'n1')).toMatchObject([
    { peerNodeId: 2, linkNumber: 1 },
    { peerNodeId: 3, linkNumber: 0 },
  ]);
});

test('a restored cable needs two replies to knet’s pings, whatever the seed', () => {
  for (const seed of [1, 2, 3]) {
    const actor = startCluster(2, { seed, config: { tokenMs: 30_000 } });
    observe(actor, unplug('n2'), 90_000);
    const { times } = observe(actor, plug('n2'), 30_000);
    expect([...times('quorum.link-up'), ...times('quorum.link-up', 'n2')]).toEqual([
      between(18_000, 24_600),
      between(18_000, 24_600),
    ]);
  }
});

test('a latency is too high once a round of the token takes the whole timeout', () => {
  const actor = startCluster(2);
  expect(observe(actor, { kind: 'latency', network: 'net', ms: 1499 }).journal()).toEqual([]);
  expect(observe(actor, { kind: 'latency', network: 'net', ms: 1500 }).data('quorum.lost')).toHaveLength(1);
});

test('a node without a config_version may join newer ones', () => {
  const actor = startCluster(2);
  observe(actor, STOP);
  writeConfig(actor, ['n2'], { ...clusterConfig(2), configVersion: 0 });
  observe(actor, START);
  expect(memberIds(viewOf(actor, 1))).toEqual([1, 2]);
});

test('a running node stays when a newer one joins, because versions are compared only once', () => {
  const actor = startCluster(2);
  observe(actor, STOP);
  writeConfig(actor, ['n2'], { ...clusterConfig(2), configVersion: 2 });
  observe(actor, START);
  expect(memberIds(viewOf(actor, 1))).toEqual([1, 2]);
});
