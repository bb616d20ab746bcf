/** corosync-qdevice: when it withdraws its vote and casts it again. */

import { describe, expect, test } from 'vitest';
import { dropFile } from '#simulator/os/files/local-space.ts';
import { restartUnit, unitState } from '#simulator/os/units.ts';
import { reloadConfig } from '#simulator/quorum/operations.ts';
import { receiveAnswer } from '#simulator/quorum/qdevice.ts';
import { CERTIFICATES } from '#simulator/quorum/qdevice-requirements.ts';
import { nextAttemptMs } from '#simulator/quorum/timing.ts';
import { qdeviceView, qnetdView, quorumView } from '#simulator/quorum/views.ts';
import { clusterConfig, startCluster, viewOf } from './cluster.ts';
import {
  type Action,
  ballotsOf,
  between,
  clientsOf,
  observe,
  pair,
  plug,
  start,
  stop,
  unplug,
  writeConfig,
  writeFile,
} from './observe.ts';

describe('the loss of qnetd', () => {
  test('is noticed at once if it stops, and the next attempt after its start succeeds', () => {
    const actor = pair();
    const stopped = observe(actor, stop('w', 'corosync-qnetd'), 5000);
    expect(stopped.times('quorum.device-vote')).toEqual([between(0, 100)]);
    expect(stopped.times('quorum.device-unreachable')).toEqual([between(2000, 2600)]);
    expect(stopped.journal()).toEqual([expect.stringContaining("Can't connect to qnetd host")]);
    expect([qdeviceView(actor.world, 'n1')?.state, qnetdView(actor.world, 'w')]).toEqual([
      'Connect failed',
      undefined,
    ]);
    expect(viewOf(actor, 1).device).toMatchObject({ votes: 0, configuredVotes: 1 });
    const started = observe(actor, start('w', 'corosync-qnetd'));
    expect(started.times('quorum.device-connected')).toEqual([between(5000, 5700)]);
    expect(started.data('quorum.device-vote')).toMatchObject([{ hasVote: true, votes: 3, quorum: 2 }]);
  });

  test('is noticed by the heartbeats of both sides if its cable is pulled', () => {
    const actor = pair();
    const { times, journal } = observe(actor, unplug('w'), 16_000);
    expect(times('quorum.device-vote')).toEqual([between(11_000, 12_000)]);
    expect(journal()).toEqual(["Server didn't send echo reply message on time", 'Connect timeout']);
    expect(times('quorum.qnetd-client-lost', 'w')).toEqual([between(9100, 10_100), between(9100, 10_100)]);
    expect(journal('w').sort()[0]).toMatch(/^Client ::ffff:10.0.0.1:\d{5} doesn't sent any message/);
    expect([qdeviceView(actor.world, 'n1')?.state, qnetdView(actor.world, 'w')?.clusters]).toEqual([
      'Connecting',
      [],
    ]);
    expect(observe(actor, plug('w')).times('quorum.device-connected')).toEqual([between(0, 4200)]);
  });

  test('goes unnoticed for five seconds', () => {
    const actor = pair();
    observe(actor, unplug('w'), 2500);
    observe(actor, { kind: 'heal' }, 2500);
    const { journal } = observe(actor, plug('w'));
    expect([journal(), journal('w'), viewOf(actor, 1).totalVotes]).toEqual([[], [], 3]);
    expect(observe(actor, unplug('w')).times('quorum.device-vote')).toEqual([between(11_000, 12_000)]);
    expect(ballotsOf(actor)).toEqual([]);
  });

  test('is noticed by the heartbeat every time, and a reconnection is logged by neither side', () => {
    const actor = pair();
    observe(actor, unplug('w'));
    const { journal, all } = observe(actor, plug('w'));
    expect([journal(), journal('w')]).toEqual([[], []]);
    expect(all.findLast(({ type }) => type === 'quorum.qnetd-vote')?.data).toMatchObject({ vote: 'ack' });
    expect(observe(actor, unplug('w')).times('quorum.device-disconnected')).toEqual([
      between(11_000, 12_000),
    ]);
  });

  test('is probed more often while packets are dropped than while they are refused', () => {
    const actor = pair();
    observe(actor, stop('w', 'corosync-qnetd'), 3000);
    observe(actor, unplug('w'), 500);
    observe(actor, start('w', 'corosync-qnetd'), 500);
    const { times } = observe(actor, plug('w'));
    expect([times('quorum.device-connected'), times('quorum.device-unreachable')]).toEqual([
      [between(1000, 1700)],
      [],
    ]);
  });

  test('holds up a new membership until the heartbeat fails', () => {
    const actor = pair();
    observe(actor, unplug('w'), 0);
    expect(observe(actor, stop('n2', 'corosync')).times('quorum.lost')).toEqual([between(11_000, 12_000)]);
  });

  test('takes the quorum from a single node, and delays no later membership', () => {
    const actor = pair();
    observe(actor, stop('n2', 'corosync'));
    expect(observe(actor, stop('w', 'corosync-qnetd')).journal().slice(0, 2)).toEqual([
      expect.stringContaining('non-primary component'),
      '[QUORUM] Members[1]: 1',
    ]);
    expect(observe(actor, start('n2', 'corosync')).times('quorum.gained')).toEqual([between(0, 4000)]);
  });

  test.each([
    [0, true, 0],
    [1500, true, 1500],
    [7001, true, 999],
    [8500, true, 500],
    [1500, false, 6500],
  ])('is probed again %i ms after an attempt (unanswered: %s) in %i ms', (sinceMs, isUnanswered, waitMs) => {
    expect(nextAttemptMs(sinceMs, isUnanswered)).toBe(waitMs);
  });
});

describe('corosync-qdevice', () => {
  test('unregisters when it stops, and votes again after its start', () => {
    const actor = pair();
    const { journal } = observe(actor, stop('n2', 'corosync-qdevice'), 100);
    expect([ballotsOf(actor), journal('w'), qdeviceView(actor.world, 'n2')]).toEqual([
      ['1 ack'],
      [],
      undefined,
    ]);
    expect(viewOf(actor, 1).members.map(({ device }) => device?.hasVote)).toEqual([true, undefined]);
    expect(viewOf(actor, 2).members.map(({ device }) => device?.hasVote)).toEqual([true, undefined]);
    expect(viewOf(actor, 2)).toMatchObject({ totalVotes: 2, device: { votes: 0, isRegistered: false } });
    expect(observe(actor, () => {}).journal('n2')).toEqual([]);
    observe(actor, start('n2', 'corosync-qdevice'), 20);
    expect(viewOf(actor, 1).members[1]?.device).toEqual({ isAlive: true, hasVote: false, masterWins: false });
    expect(observe(actor, () => {}).times('quorum.device-vote', 'n2')).toEqual([between(20, 400)]);
  });

  test('is missed by votequorum after a crash, and no membership waits for it any more', () => {
    const actor = pair();
    dropFile(actor.world.os.n2?.files ?? {}, CERTIFICATES.trusted);
    const { times, journal } = observe(actor, { kind: 'kill-unit', host: 'n2', unit: 'corosync-qdevice' });
    expect(times('quorum.device-lost', 'n2')).toEqual([between(5000, 10_000)]);
    expect(journal('n2')).toEqual(['[VOTEQ ] lost contact with quorum device Qdevice']);
    expect(viewOf(actor, 1).members[1]?.device).toMatchObject({ isAlive: false, hasVote: false });
    expect(observe(actor, stop('n1', 'corosync')).times('quorum.lost', 'n2')).toEqual([between(0, 100)]);
  });

  test.each<[string, Action, number, number]>([
    ['stops', stop('n1', 'corosync-qdevice'), 0, 0],
    ['crashes', { kind: 'kill-unit', host: 'n1', unit: 'corosync-qdevice' }, 5000, 10_000],
  ])('ends the wait of a membership when it %s', (_, action, least, most) => {
    const actor = pair();
    dropFile(actor.world.os.n1?.files ?? {}, CERTIFICATES.trusted);
    observe(actor, unplug('w'), 0);
    observe(actor, stop('n2', 'corosync'), 1000);
    expect(observe(actor, action).times('quorum.synchronized')).toEqual([between(least, most)]);
  });

  test('is neither started nor stopped by another unit', () => {
    const actor = pair();
    observe(actor, stop('n2', 'corosync-qdevice'));
    const { all } = observe(actor, (ctx) => {
      for (const host of ['n1', 'n2', 'w']) expect(restartUnit(ctx, host, 'ssh').ok).toBe(true);
    });
    expect(all.filter(({ type }) => type.startsWith('quorum.'))).toEqual([]);
  });

  test('registers only when corosync is ready', () => {
    const actor = startCluster(2, { device: 'ffsplit', isIdle: true });
    const { times } = observe(actor, start('n1', 'corosync-qdevice'));
    const [readyMs = 0] = times('quorum.corosync-ready');
    expect(times('quorum.device-registered')).toEqual([between(readyMs, readyMs + 200)]);
  });

  test('shows the address and port that it connects to', () => {
    const { world } = pair({ host: 'n2', port: 5000 });
    expect(qdeviceView(world, 'n1')).toMatchObject({ qnetdHost: '10.0.0.2', port: 5000 });
    expect(quorumView(world, 'n1')?.members[1]?.addresses).toEqual({ 0: '10.0.0.2' });
  });

  test('fails with settings that it cannot use', () => {
    expect(unitState(pair({ tieBreaker: 'first' }).world, 'n1', 'corosync-qdevice')?.active).toBe('failed');
  });

  test('lists the configured nodes by id, not by name', () => {
    const actor = pair();
    const config = clusterConfig(2, { device: 'ffsplit' });
    const added = { name: 'a', nodeId: 7, votes: 1, addresses: { 0: '10.0.0.7' } };
    writeConfig(actor, ['n1', 'n2'], { ...config, nodes: [...config.nodes, added] });
    observe(actor, (ctx) => reloadConfig(ctx, 'n1'));
    expect(qdeviceView(actor.world, 'n1')).toMatchObject({ configuredNodeIds: [1, 2, 7], port: 5403 });
    expect(clientsOf(actor)?.[0]?.configuredNodeIds).toEqual([1, 2, 7]);
  });

  test('fails without a device in the configuration, and with its corosync', () => {
    const actor = pair();
    observe(actor, { kind: 'kill-unit', host: 'n2', unit: 'corosync' }, 50);
    expect(actor.world.quorum.qdevices.n2).toBeUndefined();
    writeConfig(actor, ['n1'], clusterConfig(2));
    observe(actor, (ctx) => reloadConfig(ctx, 'n1'));
    observe(actor, (ctx) => restartUnit(ctx, 'n1', 'corosync-qdevice'));
    expect(unitState(actor.world, 'n1', 'corosync-qdevice')).toMatchObject({ active: 'failed' });
  });

  test.each([
    ['on', CERTIFICATES.client, 0],
    ['on', CERTIFICATES.trusted, 0],
    ['off', CERTIFICATES.client, 1],
  ])('with tls %s and a foreign %s gets %i votes', (tls, path, votes) => {
    const actor = pair({ tls });
    writeFile(actor.world, 'n1', path, 'another authority');
    const { journal } = observe(actor, (ctx) => restartUnit(ctx, 'n1', 'corosync-qdevice'));
    expect(viewOf(actor, 1).device?.votes).toBe(votes);
    expect(journal()).toEqual(votes ? [] : [expect.stringContaining('Unhandled error')]);
  });

  test.each([{ port: 5000 }, { host: '10.0.0.2' }, { host: 'nowhere' }])('finds no qnetd at %j', (device) => {
    expect(viewOf(pair(device), 1)).toMatchObject({ totalVotes: 2, expectedVotes: 3 });
  });

  test('ignores an answer about an earlier ring', () => {
    const actor = pair();
    const pid = actor.world.quorum.qdevices.n1?.pid ?? 0;
    const { counter } = viewOf(actor, 1).ringId;
    const votesAfter = (answered: number) => {
      actor.act((ctx) => receiveAnswer(ctx, { host: 'n1', pid, hasVote: false, counter: answered }));
      return viewOf(actor, 1).totalVotes;
    };
    expect([votesAfter(counter - 4), votesAfter(counter)]).toEqual([3, 2]);
  });

  test('counts as lost when a membership has waited 30 s for its answer', () => {
    const actor = pair();
    observe(actor, stop('n2', 'corosync-qdevice'));
    const [cluster] = Object.values(actor.world.quorum.qnetds.w?.clusters ?? {});
    const client = cluster?.clients[1];
    // A client with another node list keeps ffsplit from deciding.
    if (cluster && client) cluster.clients[9] = { ...client, nodeId: 9, configuredNodeIds: [9] };
    const { times } = observe(actor, stop('n2'), 40_000);
    expect(times('quorum.device-lost')).toEqual([between(30_000, 30_100)]);
  });

  test('reports a reloaded configuration', () => {
    const actor = pair();
    writeConfig(actor, ['n1', 'n2'], { ...clusterConfig(2, { device: 'ffsplit' }), configVersion: 2 });
    const { all } = observe(actor, (ctx) => reloadConfig(ctx, 'n1'));
    expect(clientsOf(actor)).toMatchObject(
      [1, 2].map((id) => ({ address: `10.0.0.${id}`, configVersion: 2, configuredNodeIds: [1, 2] })),
    );
    expect(all.filter(({ type }) => type === 'quorum.device-vote')).toEqual([]);
  });
});
