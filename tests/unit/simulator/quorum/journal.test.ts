/** What corosync logs about a start, a failure and a shutdown, in the order and wording of corosync 3.1. */
import { expect, test } from 'vitest';
import { linesFor, PRIORITY } from '#simulator/os/log-line.ts';
import { startUnit, stopUnit } from '#simulator/os/units.ts';
import { CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { quorumLog } from '#simulator/quorum/log.ts';
import { clusterConfig, startCluster } from './cluster.ts';
import { observe, plug, startTwoLinks, unplug, writeConfig, writeFile } from './observe.ts';

const COMPLETED = '[MAIN  ] Completed service synchronization, ready to provide service.';
const matching = (lines: string[], pattern: RegExp) => lines.filter((line) => pattern.test(line));

test('a start names the services, links and peers, and then forms a ring of one', () => {
  const actor = startTwoLinks(2, { isIdle: true, config: { twoNode: true } });
  const lines = observe(actor, (ctx) => startUnit(ctx, 'n2', 'corosync')).journal('n2');
  expect(lines[0]).toMatch(/Corosync Cluster Engine [\d.]+ starting up/);
  expect(matching(lines, /Service engine loaded/)).toHaveLength(8);
  expect(matching(lines, /server name/).map((line) => line.split(' ').at(-1))).toEqual([
    'cmap',
    'cfg',
    'cpg',
    'votequorum',
    'quorum',
  ]);
  expect(matching(lines, /local addr|active links/)).toEqual([
    '[TOTEM ] Configured link number 0: local addr: 10.0.0.2, port=5405',
    '[TOTEM ] Configured link number 1: local addr: 10.0.1.2, port=5406',
    '[KNET  ] host: host: 1 has no active links',
  ]);
  expect(lines.slice(-6)).toEqual([
    '[QUORUM] Sync members[1]: 2',
    '[QUORUM] Sync joined[1]: 2',
    '[TOTEM ] A new membership (2.5) was formed. Members joined: 2',
    '[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2',
    '[QUORUM] Members[1]: 2',
    COMPLETED,
  ]);
  expect(actor.world.os.n2?.files).toHaveProperty(['/var/lib/corosync/ringid_2']);
});

test('a refused start is an error, critical if votequorum refuses, and one bare line if the parser does', () => {
  const actor = startCluster(2, { isIdle: true });
  const refusal = () =>
    observe(actor, (ctx) => startUnit(ctx, 'n1', 'corosync'))
      .all.flatMap((event) => linesFor(quorumLog, event, actor.world))
      .filter(({ text }) => !text.includes('features'));
  const line = (priority: number, text: string) => ({ priority, text: expect.stringContaining(text) });
  const STARTING = line(PRIORITY.notice, 'starting up');
  writeConfig(actor, ['n1'], clusterConfig(2, { config: { transport: 'tcp' } }));
  expect(refusal()).toMatchObject([
    STARTING,
    line(PRIORITY.error, '[MAIN  ] Invalid'),
    line(PRIORITY.error, 'status 8'),
  ]);
  writeConfig(actor, ['n1'], clusterConfig(2, { device: 'ffsplit', config: { twoNode: true } }));
  expect(refusal()).toMatchObject([
    STARTING,
    line(PRIORITY.crit, '[QUORUM]'),
    line(PRIORITY.error, 'status 20'),
  ]);
  writeFile(actor.world, 'n1', CONFIG_PATH, 'nonsense');
  expect(refusal()).toMatchObject([
    { priority: PRIORITY.error, text: expect.stringMatching(/^parser error/) },
  ]);
});

test('a pulled cable loses the link, the token and the quorum, and all return with it', () => {
  const actor = startCluster(2);
  const lost = observe(actor, unplug('n2'));
  expect(lost.journal()).toEqual([
    '[KNET  ] link: host: 2 link: 0 is down',
    '[KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)',
    '[KNET  ] host: host: 2 has no active links',
    '[TOTEM ] Token has not been received in 2250 ms',
    '[TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus.',
    '[QUORUM] Sync members[1]: 1',
    '[QUORUM] Sync left[1]: 2',
    '[TOTEM ] A new membership (1.d) was formed. Members left: 2',
    '[TOTEM ] Failed to receive the leave message. failed: 2',
    '[QUORUM] This node is within the non-primary component and will NOT provide any services.',
    '[QUORUM] Members[1]: 1',
    COMPLETED,
  ]);
  expect(observe(actor, plug('n2')).journal()).toEqual([
    '[KNET  ] rx: host: 2 link: 0 is up',
    '[KNET  ] link: Resetting MTU for link 0 because host 2 joined',
    '[KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)',
    '[QUORUM] Sync members[2]: 1 2',
    '[QUORUM] Sync joined[1]: 2',
    '[TOTEM ] A new membership (1.11) was formed. Members joined: 2',
    '[QUORUM] This node is within the primary component and will provide service.',
    '[QUORUM] Members[2]: 1 2',
    COMPLETED,
  ]);
});

test('only the last link and the late token are warnings', () => {
  const actor = startCluster(2);
  const lines = observe(actor, unplug('n2')).all.flatMap((event) =>
    event.host === 'n1' ? linesFor(quorumLog, event, actor.world) : [],
  );
  expect(lines.filter(({ priority }) => !(priority > PRIORITY.warning))).toMatchObject([
    { priority: PRIORITY.warning, text: expect.stringContaining('no active links') },
    { priority: PRIORITY.warning, text: expect.stringContaining('Token has not') },
  ]);
});

test('a shutdown is announced, so that nobody reports a failure', () => {
  const { journal } = observe(startCluster(3), (ctx) => stopUnit(ctx, 'n3', 'corosync'));
  const ANNOUNCED = '[CFG   ] Node 3 was shut down by sysadmin';
  expect(journal('n3')).toEqual([
    ANNOUNCED,
    expect.stringContaining('Unloading'),
    expect.stringContaining('exiting normally'),
  ]);
  expect(journal()[0]).toBe(ANNOUNCED);
  expect(matching(journal(), /failed|Token|primary/)).toEqual([]);
});

test('a crash leaves no line, and only the lowest member reports the lost token', () => {
  const { journal } = observe(startCluster(3), { kind: 'kill-unit', host: 'n1', unit: 'corosync' });
  expect(journal('n1')).toEqual([]);
  expect(['n2', 'n3'].map((host) => matching(journal(host), /processor failed/).length)).toEqual([1, 0]);
});

test('token_warning 0 turns the warning off', () => {
  const { journal } = observe(startCluster(2, { config: { tokenWarningPercent: 0 } }), unplug('n2'));
  expect(matching(journal(), /token/i)).toEqual([expect.stringContaining('token timed out')]);
});

test('a node with an older configuration says why it exits, and the others never count its vote', () => {
  const actor = startCluster(2, { isIdle: true });
  writeConfig(actor, ['n1'], { ...clusterConfig(2), configVersion: 7 });
  const { journal, data } = observe(actor, (ctx) => {
    for (const host of ['n1', 'n2']) startUnit(ctx, host, 'corosync');
  });
  expect(journal('n2')).toContain(
    '[CMAP  ] Received config version (7) is different than my config version (1)! Exiting',
  );
  expect(actor.world.os.n2?.units.corosync?.active).toBe('failed');
  expect(data('quorum.gained')).toEqual([]);
  expect(data('quorum.membership').at(-1)).toMatchObject({ left: [2], failed: [] });
  expect(data('quorum.link-down')).toHaveLength(1);
});
