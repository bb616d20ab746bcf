/** Reloading the configuration and changing the votes of a running cluster. */
import { describe, expect, test } from 'vitest';
import { restartUnit, stopUnit } from '#simulator/os/units.ts';
import { formatCorosyncConfig } from '#simulator/quorum/config.ts';
import { AUTHKEY_PATH, authkeyText, CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { killNode, reloadConfig, setDeviceVotes, setExpectedVotes } from '#simulator/quorum/operations.ts';
import type { CorosyncConfig } from '#simulator/quorum/types.ts';
import { corosyncConfig, linkViews } from '#simulator/quorum/views.ts';
import type { WorldDriver } from '#tools/conformance/world-driver.ts';
import { clusterConfig, startCluster, viewOf } from './cluster.ts';
import { between, observe, startTwoLinks, twoLinkConfig, unplug, writeConfig, writeFile } from './observe.ts';

const BOTH = ['n1', 'n2'];
const REQUESTED = '[CFG   ] Config reload requested by node 2';

function reload(actor: WorldDriver) {
  let isAccepted = false;
  const seen = observe(actor, (ctx) => {
    isAccepted = reloadConfig(ctx, 'n2');
  });
  return { ...seen, isAccepted };
}

describe('a reload', () => {
  test('keeps the cluster’s name, and says so', () => {
    const actor = startCluster(2);
    writeConfig(actor, ['n1'], { ...clusterConfig(2), clusterName: 'new', configVersion: 2 });
    const { journal, data } = reload(actor);
    expect(journal()).toEqual([REQUESTED, expect.stringContaining('cannot be changed at run-time')]);
    expect(journal('n2')).toEqual([REQUESTED]);
    expect(data('quorum.expected-votes')).toEqual([]);
    expect(corosyncConfig(actor.world, 'n1')).toMatchObject({ clusterName: 'test', configVersion: 2 });
  });

  const moved = clusterConfig(2).nodes.map((node) =>
    node.nodeId === 1 ? { ...node, addresses: { 0: '10.0.0.9' } } : node,
  );

  test.each<[Partial<CorosyncConfig>, RegExp]>([
    [{ clusterName: 'a { b' }, /^Unable to reload config file: parser error/],
    [{ transport: 'tcp' }, /^Cannot configure new interface definitions: Invalid transport/],
    [{ tokenMs: 10 }, /^Configuration is not valid: /],
    [
      clusterConfig(2, { device: 'ffsplit', config: { twoNode: true } }),
      /^Unable to reload config file: .*two_node/,
    ],
    [
      { nodes: moved },
      /^new config has different address for link 0 .* from 10.0.0.1 to 10.0.0.9.*\n.*deleted and recreated/,
    ],
  ])('is refused by the node whose file is wrong, and by no other (%#)', (change, reason) => {
    const actor = startCluster(2);
    writeConfig(actor, ['n1'], { ...clusterConfig(2), configVersion: 2 });
    writeConfig(actor, ['n2'], { ...clusterConfig(2), ...change, configVersion: 2 });
    const { journal, isAccepted } = reload(actor);
    expect(isAccepted).toBe(false);
    expect(
      journal('n2')
        .slice(1)
        .join('\n')
        .replace(/^\[.*?\] /, ''),
    ).toMatch(reason);
    expect(BOTH.map((host) => corosyncConfig(actor.world, host)?.configVersion)).toEqual([2, 1]);
  });

  test('succeeds for its caller although another node refuses', () => {
    const actor = startCluster(2);
    writeFile(actor.world, 'n1', CONFIG_PATH, 'nonsense');
    expect(reload(actor).isAccepted).toBe(true);
  });

  test('names the settings that are not simulated, as a start does', () => {
    const actor = startCluster(2);
    writeFile(
      actor.world,
      'n1',
      CONFIG_PATH,
      `${formatCorosyncConfig(clusterConfig(2))}totem {\n  netmtu: 9000\n}\n`,
    );
    expect(JSON.stringify(reload(actor).all)).toContain('totem.netmtu');
    expect(JSON.stringify(observe(actor, (ctx) => restartUnit(ctx, 'n1', 'corosync')).all)).toContain(
      'totem.netmtu',
    );
  });

  test('waits for a working ring', () => {
    const actor = startCluster(3);
    observe(actor, unplug('n3'), 0);
    const { times, isAccepted } = reload(actor);
    const [formedMs = 0] = times('quorum.membership');
    expect([isAccepted, times('quorum.reloaded'), times('quorum.reloaded', 'n3')]).toEqual([
      true,
      [between(formedMs, formedMs + 500)],
      [],
    ]);
  });

  test('tells the members of new votes, even if their sum stays', () => {
    const actor = startCluster(2, { votes: [2, 1] });
    writeConfig(actor, BOTH, clusterConfig(2, { votes: [1, 2] }));
    reload(actor);
    expect(viewOf(actor, 1).members.map(({ votes }) => votes)).toEqual([1, 2]);
  });

  test('lowers the quorum when nodes are removed', () => {
    const actor = startCluster(4);
    observe(actor, { kind: 'partition', groups: [BOTH, ['n3', 'n4']] });
    writeConfig(actor, BOTH, clusterConfig(2));
    expect(reload(actor).journal().slice(1)).toEqual([
      expect.stringContaining('within the primary'),
      '[QUORUM] Members[2]: 1 2',
    ]);
    expect(viewOf(actor, 1)).toMatchObject({ quorum: 2, isQuorate: true });
  });

  test('applies a new key, which separates the nodes', () => {
    const actor = startCluster(2);
    writeFile(actor.world, 'n1', AUTHKEY_PATH, authkeyText('another'));
    expect(reload(actor).data('quorum.lost')).toHaveLength(1);
  });

  test('changes priorities, and removes and adds a link', () => {
    const actor = startTwoLinks(2);
    const apply = (config: CorosyncConfig) => {
      writeConfig(actor, BOTH, config);
      return reload(actor).data('quorum.best-link');
    };
    expect(apply({ ...twoLinkConfig(2), linkPriorities: { 1: 5 } })).toMatchObject([
      { peerNodeId: 2, bestLink: 1, priority: 5 },
    ]);
    expect(apply({ ...twoLinkConfig(2), linkPriorities: { 1: 6 } })).toMatchObject([
      { bestLink: 1, priority: 6 },
    ]);
    expect(apply({ ...clusterConfig(2), linkPriorities: { 0: 6 } })).toMatchObject([
      { bestLink: 0, priority: 6 },
    ]);
    expect(linkViews(actor.world, 'n1')).toHaveLength(1);
    apply(twoLinkConfig(2));
    expect(linkViews(actor.world, 'n1')).toMatchObject([{ isConnected: true }, { isConnected: true }]);
  });
});

test('the commands need a running corosync', () => {
  const actor = startCluster(2, { isIdle: true });
  actor.act((ctx) => {
    setDeviceVotes(ctx, 'n1', 1);
    expect([reloadConfig(ctx, 'n1'), killNode(ctx, 'n1', 2), setExpectedVotes(ctx, 'n1', 1)]).toEqual([
      false,
      false,
      { ok: false, error: 'CS_ERR_LIBRARY' },
    ]);
  });
});

test('a node without quorum may expect more votes, or just its own', () => {
  const actor = startCluster(2);
  observe(actor, unplug('n2'));
  const expecting = (votes: number) => observe(actor, (ctx) => setExpectedVotes(ctx, 'n1', votes)).data;
  expect(expecting(9)('quorum.expected-votes')).toMatchObject([{ expectedVotes: 9, quorum: 5 }]);
  expect(expecting(1)('quorum.gained')).toMatchObject([{ votes: 1, quorum: 1, isSyncing: false }]);
});

test('the half that won a tie may expect only its own votes', () => {
  const actor = startCluster(2, { config: { autoTieBreaker: true } });
  observe(actor, unplug('n2'));
  expect(viewOf(actor, 1)).toMatchObject({ quorum: 2, flags: ['Quorate', 'AutoTieBreaker'] });
  actor.act((ctx) => expect(setExpectedVotes(ctx, 'n1', 1)).toEqual({ ok: true }));
});

test('new votes of the QDevice reach the members, and undo expected votes that were set by hand', () => {
  const actor = startCluster(2, { device: 'ffsplit' });
  actor.act((ctx) => {
    setExpectedVotes(ctx, 'n1', 5);
    setDeviceVotes(ctx, 'n1', 1);
  });
  expect(viewOf(actor, 2).expectedVotes).toBe(5);
  actor.act((ctx) => setDeviceVotes(ctx, 'n1', 2));
  expect(viewOf(actor, 2)).toMatchObject({ expectedVotes: 4, device: { configuredVotes: 2 } });
});

test('last_man_standing lowers the expected votes one window after the latest loss', () => {
  const actor = startCluster(5, { config: { lastManStanding: true } });
  observe(actor, (ctx) => stopUnit(ctx, 'n5', 'corosync'), 5000);
  const { times } = observe(actor, (ctx) => stopUnit(ctx, 'n4', 'corosync'));
  expect(times('quorum.expected-votes')).toEqual([between(10_000, 10_100)]);
  expect(viewOf(actor, 1)).toMatchObject({
    expectedVotes: 3,
    quorum: 2,
    flags: ['Quorate', 'LastManStanding'],
  });
});
