/** qnetd in a running cluster: its clients, its votes and its certificate database. */
import { describe, expect, test } from 'vitest';
import { dropFile } from '#simulator/os/files/local-space.ts';
import { restartUnit, stopUnit, unitState } from '#simulator/os/units.ts';
import { CERTIFICATES, QNETD_STORE } from '#simulator/quorum/qdevice-requirements.ts';
import { receiveQuorum } from '#simulator/quorum/qnetd.ts';
import { createQnetdStore } from '#simulator/quorum/qnetd-store.ts';
import { isRegrouping } from '#simulator/quorum/views.ts';
import { startCluster, viewOf } from './cluster.ts';
import { ballotsOf, between, clientsOf, observe, pair, plug, split, start, stop, unplug } from './observe.ts';

describe('ffsplit', () => {
  test('forgets the old connection of a node that restarts before its silence is noticed', () => {
    const actor = pair();
    observe(actor, unplug('n2'), 100);
    observe(actor, stop('n2', 'corosync-qdevice'), 100);
    observe(actor, plug('n2'), 100);
    expect(observe(actor, start('n2', 'corosync-qdevice')).data('quorum.qnetd-client-lost', 'w')).toEqual([]);
    expect(ballotsOf(actor)).toEqual(['1 ack', '2 ack']);
  });

  test('gives no vote to a minority, which lms would do', () => {
    const actor = startCluster(4, { device: 'ffsplit' });
    observe(actor, (ctx) => {
      for (const host of ['n2', 'n3', 'n4']) stopUnit(ctx, host, 'corosync');
    });
    expect(ballotsOf(actor)).toEqual(['1 nack']);
  });

  test.each([
    [undefined, ['1 ack', '2 nack']],
    ['highest', ['1 nack', '2 ack']],
  ])('decides a split by the tie breaker %s, while the membership waits', (tieBreaker, ballots) => {
    const actor = pair({ tieBreaker });
    const { journal, times, data } = observe(actor, split(['n1'], ['n2']));
    const [formedMs = 0] = times('quorum.membership');
    expect(journal()).toContain('[VOTEQ ] waiting for quorum device Qdevice poll (but maximum for 30000 ms)');
    expect(times('quorum.synchronized')).toEqual([between(formedMs + 1, formedMs + 300)]);
    expect(ballotsOf(actor)).toEqual(ballots);
    expect(['n1', 'n2'].flatMap((host) => data('quorum.lost', host))).toMatchObject([{ isSyncing: true }]);
    expect([1, 2].map((id) => `${id} ${viewOf(actor, id).isQuorate ? 'ack' : 'nack'}`)).toEqual(ballots);
    expect(observe(actor, () => {}, 30_000).journal()).toEqual([]);
  });

  test('waits for the silence of a failed node, and the survivor never loses quorum', () => {
    const actor = pair();
    observe(actor, { kind: 'power-off', host: 'n1' }, 8000);
    expect([ballotsOf(actor), isRegrouping(actor.world, 'n2')]).toEqual([['1 ack', '2 wait'], true]);
    const { data } = observe(actor, () => {});
    expect([ballotsOf(actor), data('quorum.lost', 'n2')]).toEqual([['2 ack'], []]);
    expect(clientsOf(actor)).toMatchObject([{ isVotePushed: false }]);
    expect(data('quorum.synchronized', 'n2')).toMatchObject([
      { wasQuorate: true, isQuorate: true, votes: 2 },
    ]);
  });

  test('publishes the quorum only once the QDevice of every member has answered', () => {
    const actor = pair();
    observe(actor, split(['n1'], ['n2']));
    const { times } = observe(actor, { kind: 'heal' });
    const [votedMs = 0] = times('quorum.device-vote', 'n2');
    expect(times('quorum.gained', 'n2')).toEqual([between(votedMs, votedMs + 300)]);
    expect(times('quorum.synchronized')).toEqual(times('quorum.gained', 'n2'));
  });

  test('marks a vote as unrequested until the node reports its quorum', () => {
    const actor = pair();
    observe(actor, stop('n2', 'corosync-qdevice'));
    expect(clientsOf(actor)).toMatchObject([{ isVotePushed: true }]);
    observe(actor, start('n2', 'corosync-qdevice'));
    expect(clientsOf(actor)).toMatchObject([{ isVotePushed: true }, { isVotePushed: false }]);
    observe(actor, split(['n1'], ['n2']));
    expect(clientsOf(actor)).toMatchObject([{ isVotePushed: false }, { isVotePushed: false }]);
  });
});

test('lms votes for the larger partition, and for the last node once the others are gone', () => {
  const actor = startCluster(3, { device: 'lms' });
  const { times } = observe(actor, split(['n1'], ['n2', 'n3']));
  expect(ballotsOf(actor)).toEqual(['1 nack', '2 ack', '3 ack']);
  expect(clientsOf(actor)?.map(({ decided }) => decided)).toEqual(['nack', 'ack', 'ack']);
  expect(times('quorum.lost')).toEqual([between(6500, 9500)]);
  observe(actor, (ctx) => {
    for (const host of ['n2', 'n3']) stopUnit(ctx, host, 'corosync');
  });
  expect(viewOf(actor, 1)).toMatchObject({ isQuorate: true, totalVotes: 3, expectedVotes: 5 });
});

test('lms takes a node that was refused as a newcomer until it gets the vote', () => {
  const actor = startCluster(3, { device: 'lms' });
  observe(actor, stop('n1', 'corosync-qdevice'));
  observe(actor, split(['n1'], ['n2', 'n3']));
  observe(actor, start('n1', 'corosync-qdevice'));
  expect(clientsOf(actor)?.map(({ vote, decided }) => [vote, decided])).toEqual([
    ['nack', undefined],
    ['ack', 'ack'],
    ['ack', 'ack'],
  ]);
  expect(actor.world.kernel.timers.filter(({ kind }) => kind.startsWith('quorum.'))).toEqual([]);
});

test('lms withdraws no vote while it waits for a failed node to time out', () => {
  const { data } = observe(startCluster(3, { device: 'lms' }), { kind: 'power-off', host: 'n3' });
  expect([data('quorum.device-vote'), data('quorum.synchronized')]).toMatchObject([[], [{ votes: 4 }]]);
});

test('installing qnetd creates its certificate database, and installing another package does not', () => {
  const actor = startCluster(1, { isIdle: true });
  const hasStoreWith = (name: string) => {
    actor.act((ctx) => ctx.emit('os.package-installed', { package: name, version: '3.0.3' }, 'n1'));
    return CERTIFICATES.server in (actor.world.os.n1?.files ?? {});
  };
  expect([hasStoreWith('corosync-qdevice'), hasStoreWith('corosync-qnetd')]).toEqual([false, true]);
});

test('qnetd needs its certificate database, which is created only once', () => {
  const actor = pair();
  const files = actor.world.os.w?.files ?? {};
  actor.act((ctx) => expect(createQnetdStore(ctx, 'w')).toBeUndefined());
  dropFile(files, CERTIFICATES.server);
  actor.act((ctx) =>
    expect(createQnetdStore(ctx, 'w')).toMatch(
      /^Creating new key.*noise.*new CA.*exported as \S+qnetd-cacert.crt\n$/s,
    ),
  );
  expect(files[CERTIFICATES.exported]).toMatchObject({
    content: files[CERTIFICATES.server]?.content,
    mode: 0o660,
  });
  expect(files[CERTIFICATES.server]?.mode).toBe(0o660);
  for (const path of Object.keys(files)) if (path.startsWith(QNETD_STORE)) dropFile(files, path);
  observe(actor, (ctx) => restartUnit(ctx, 'w', 'corosync-qnetd'));
  expect(unitState(actor.world, 'w', 'corosync-qnetd')?.active).toBe('failed');
  actor.act((ctx) => expect(createQnetdStore(ctx, 'w')).toMatch(/^Creating \/etc/));
});

test('a power failure ends corosync, corosync-qdevice and qnetd', () => {
  const actor = pair();
  for (const host of ['n1', 'w']) observe(actor, { kind: 'power-off', host }, 0);
  const { corosync, qdevices, qnetds } = actor.world.quorum;
  expect([corosync, qdevices, qnetds].map((running) => Object.keys(running))).toEqual([['n2'], ['n2'], []]);
});

test.each(['quorum.gained', 'quorum.lost'] as const)('a node tells qnetd of %s', (type) => {
  const actor = pair();
  observe(actor, stop('n2', 'corosync-qdevice'));
  actor.act((ctx) =>
    ctx.emit(type, { pid: 1, members: [1, 2], isSyncing: false, votes: 3, quorum: 2 }, 'n1'),
  );
  expect(clientsOf(actor)).toMatchObject([{ isVotePushed: false }]);
});

test('qnetd takes a node’s quorum status as a request of that node alone', () => {
  const actor = startCluster(4, { device: 'ffsplit' });
  observe(actor, stop('n4', 'corosync-qdevice'));
  receiveQuorum(actor.world, 'n2');
  expect(clientsOf(actor)?.map(({ isVotePushed }) => isVotePushed)).toEqual([true, false, true]);
});

test.each([
  ['lms', 'again', [1, 2]],
  ['ffsplit', 'no more', []],
] as const)('%s decides %s after the nodes have exchanged their votes', (device, _, nodeIds) => {
  const { all } = observe(startCluster(3, { device }), stop('n3'));
  const exchanged = all.findLastIndex(({ type }) => type === 'quorum.synchronized');
  const ballots = all
    .slice(exchanged)
    .flatMap(({ type, data }) => (type === 'quorum.qnetd-vote' ? [data] : []));
  expect(exchanged).toBeGreaterThan(0);
  expect(ballots).toHaveLength(nodeIds.length);
  for (const nodeId of nodeIds) expect(ballots).toContainEqual({ cluster: 'test', nodeId, vote: 'ack' });
});
