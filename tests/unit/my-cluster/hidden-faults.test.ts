import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';
import { withPrompt } from './ceph-outputs.ts';
import { clusterOf, corosyncConf, importOrThrow, rowsOf } from './support.ts';

const TWO = corosyncConf(['a', 'b'], 2);
const THREE = corosyncConf(['a', 'b', 'c'], 2);
const BOND =
  'iface bond0 inet static\n address 10.0.0.1/24\n bond-slaves eno1 eno2\n bond-mode active-backup\niface bond0.5 inet static\n address 10.0.1.1/24\n';
const HA = 'quorum OK\nservice vm:100 (a, started)\n';

const withQdevice = (host = '10.0.1.9') =>
  TWO.replace('quorum {\n', `quorum {\ndevice {\nmodel: net\nnet {\nhost: ${host}\n}\nvotes: 1\n}\n`);

const status = (expected: number, total: number, flags: string, ...members: string[]) =>
  `Expected votes: ${expected}\nTotal votes: ${total}\nFlags: ${flags}\n${members.map((member, at) => `0x0000000${at + 1} 1 ${member}\n`).join('')}`;

function reportOf(text: string) {
  const cluster = clusterOf(text);
  const rows = rowsOf(cluster);
  const risks = risksOf(cluster, rows);
  const row = (id: string) => rows.find(({ failure }) => failure.id === id);
  const riskOf = (code: string) => {
    const risk = risks.find((each) => each.code === code);
    if (!risk) throw new Error(`No ${code} among ${risks.map((each) => each.code)}`);
    return risk;
  };
  return {
    cluster,
    row,
    riskOf,
    quorums: ['a', 'b'].map((node) => row(`node:${node}`)?.impact.quorum),
    commands: (code: string) =>
      riskText(myClusterTexts('en'), cluster, riskOf(code)).commands.map(({ line }) => line),
    codesAfterFix(code: string) {
      const fixed = withFix(cluster, riskOf(code)) ?? cluster;
      return risksOf(fixed, rowsOf(fixed)).map((risk) => risk.code);
    },
  };
}

describe('a QDevice that does not help', () => {
  it('gives no vote if its daemon runs on no node, in either order of the outputs and without a reported conflict', () => {
    const parts = [withQdevice(), status(3, 2, 'Quorate', '10.0.0.1 (local)', '10.0.0.2')];
    for (const text of [parts.join(''), parts.toReversed().join('')]) {
      const { cluster, quorums } = reportOf(text);
      expect(quorums).toEqual(['lost', 'lost']);
      expect(cluster.inventory.ambiguousLines).toBeUndefined();
    }
  });

  it('is gone if a later status no longer shows it', () => {
    const before = status(3, 3, 'Quorate Qdevice', 'A,V,NMW 10.0.0.1', 'A,V,NMW 10.0.0.2');
    const after = status(2, 2, 'Quorate', '10.0.0.1', '10.0.0.2');
    expect(importOrThrow(before + after).inventory.hasQdevice).toBe(false);
  });

  it.each([
    [status(3, 3, 'Quorate Qdevice', 'A,V,NMW 10.0.0.1 (local)', 'NR 10.0.0.2'), ['lost', 'holds']],
    [status(3, 2, 'Quorate', 'NR 10.0.0.1 (local)', 'A,V,NMW 10.0.0.2'), ['holds', 'lost']],
  ])('gives no vote to a node that is not registered (%#)', (text, expected) => {
    const { quorums, codesAfterFix } = reportOf(withQdevice() + text);
    expect(quorums).toEqual(expected);
    expect(codesAfterFix('missingVotes')).not.toContain('missingVotes');
  });

  it('fails with the node that it runs on', () => {
    const { cluster, quorums, codesAfterFix } = reportOf(withQdevice('10.0.1.2'));
    expect(quorums).toEqual(['holds', 'lost']);
    expect(codesAfterFix('qdeviceOnNode')).not.toContain('qdeviceOnNode');
    expect(anonymise(cluster.inventory).qdeviceNode).toBe('node2');
  });
});

describe('corosync', () => {
  it('counts nodes as offline that `pvecm expected` hides', () => {
    const { riskOf } = reportOf(THREE + status(1, 1, 'Quorate', '10.0.0.1 (local)'));
    expect(riskOf('quorumOverridden').findings.flatMap(({ node }) => node ?? [])).toEqual(['b', 'c']);
  });

  it('reports a token timeout that is longer than the watchdog timeout', () => {
    const { codesAfterFix } = reportOf(`${THREE}totem {\ntoken: 60000\n}\n${HA}`);
    expect(codesAfterFix('longToken')).not.toContain('longToken');
  });

  it('notes links that share a bond', () => {
    expect(reportOf(TWO + BOND).riskOf('sharedBond')).toMatchObject({
      severity: 'note',
      findings: [{ node: 'a', name: 'bond0' }],
    });
  });

  it("takes no node from another program's section", () => {
    expect(importOrThrow(`${TWO}node {\nname: other\n}\n`).inventory.nodes).toHaveLength(2);
  });
});

describe('a connection that is already down', () => {
  const linkStatus = (...states: string[]) =>
    `Local node ID 1, transport knet\nLINK ID 0 udp\nnodeid: 2: connected\nnodeid: 3: connected\nLINK ID 1 udp\n${states.map((state, at) => `nodeid: ${at + 2}: ${state}\n`).join('')}`;
  const deadLinks = (text: string) =>
    importOrThrow(THREE + text).inventory.nodes.map((node) => node.deadLinks);

  it('is attributed to the peer, or to the local node if it reaches no peer', () => {
    expect(deadLinks(linkStatus('connected', 'disconnected'))).toEqual([undefined, undefined, [1]]);
    expect(deadLinks(linkStatus('disconnected', 'disconnected'))).toEqual([[1], undefined, undefined]);
  });

  it('is not reported for a node that is off', () => {
    const peer = (id: number, state: string) =>
      `nodeid: ${id} reachable\nLINK: 0 udp (x->y) enabled ${state} mtu: 1397\nLINK: 1 udp (x->y) enabled ${state} mtu: 1397\n`;
    const text = `Local node ID 1, transport knet\n${peer(2, 'connected')}${peer(3, 'disconnected')}`;
    expect(deadLinks(text)).toEqual([undefined, undefined, undefined]);
  });

  it('gets the node fenced when its other cable fails, and is also unplugged in the workbench', () => {
    const { cluster, row, riskOf, codesAfterFix } = reportOf(
      THREE + HA + linkStatus('disconnected', 'disconnected'),
    );
    expect(row('cable:a:link0')?.impact.fenced).toEqual(['a']);
    expect(row('cable:b:link1')?.impact.fenced).toEqual([]);
    expect(riskOf('linkDown').rows).toContain('cable:a:link0');
    expect(codesAfterFix('linkDown')).not.toContain('linkDown');
    expect(JSON.stringify(simulatedCopyStart(cluster))).toContain('@ fault unplug a eno3');
  });

  it('leaves a bond with one cable, and does not count a port that is not used', () => {
    const ports = ['eno2', 'eno9'].map((port) => `3: ${port}: <NO-CARRIER,BROADCAST,UP> mtu 1500`);
    const { cluster, row } = reportOf(TWO + BOND + withPrompt('ip link', ports.join('\n')));
    expect(cluster.inventory.nodes[0]?.deadPorts).toEqual(['eno2']);
    expect(row('cable:a:bond0')?.impact.quorum).toBe('lost');
    expect(JSON.stringify(anonymise(cluster.inventory))).not.toContain('eno2');
  });

  it('does not affect a QDevice on the same network', () => {
    const text =
      'Local node ID 1\nLINK ID 0 udp\nnodeid: 2: connected\nLINK ID 1 udp\nnodeid: 2: disconnected\n';
    expect(reportOf(withQdevice() + text).quorums).toEqual(['holds', 'holds']);
  });

  it('can be the one to the QDevice', () => {
    const text = withQdevice() + withPrompt('corosync-qdevice-tool -s', 'State:\t\tConnect failed');
    expect(reportOf(text).quorums).toEqual(['lost', 'lost']);
  });
});

it('takes no pool from `zpool import`', () => {
  const text = 'pool: old\nid: 123\nstate: UNAVAIL\nconfig:\nold UNAVAIL\n  sdx UNAVAIL\n';
  expect(importOrThrow(TWO + text).inventory.pools).toEqual([]);
});

describe('a share that a node serves', () => {
  const textWith = (server: string) =>
    `${THREE}${HA}nfs: share\n\tserver ${server}\n\tcontent images\n\n${withPrompt('qm config 100', 'memory: 512\nscsi0: share:100/vm-100-disk-0.raw')}`;

  it.each(['10.0.1.2', 'b.example.org'])('stops with the node (%s)', (server) => {
    const { cluster, row, riskOf } = reportOf(textWith(server));
    expect(riskOf('servedStorage').rows).toContain('node:b');
    expect(row('node:b')?.guests).toMatchObject([{ id: 100, outcome: { kind: 'down', reason: 'storage' } }]);
    expect(row('node:c')?.guests).toEqual([]);
    expect(anonymise(cluster.inventory).storages[0]?.serverNode).toBe('node2');
  });

  it("leaves no node to restart the server's own guests", () => {
    expect(reportOf(textWith('10.0.1.1')).row('node:a')?.guests[0]?.outcome.kind).toBe('down');
    expect(reportOf(textWith('10.0.1.50')).row('node:a')?.guests[0]?.outcome.kind).toBe('back');
  });
});

it('counts a hot spare that has finished resilvering as redundancy', () => {
  const { row, commands, cluster } = reportOf(
    [
      'tank DEGRADED 0 0 0',
      '  mirror-0 DEGRADED 0 0 0',
      '    spare-0 DEGRADED 0 0 0',
      '      sda FAULTED 9 0 0',
      '      sdc ONLINE 0 0 0',
      '    sdb ONLINE 0 0 0',
    ].join('\n'),
  );
  expect(row('disk:node1:tank/0')?.impact.pools).toEqual([{ name: 'tank', state: 'DEGRADED' }]);
  expect(commands('spareInUse')).toEqual(["zpool detach 'tank' 'sda'"]);
  expect(JSON.stringify(anonymise(cluster.inventory))).not.toContain('sda');
});

describe('Ceph excerpts', () => {
  it('reads `ceph osd pool get`', () => {
    const text = withPrompt('ceph osd pool get vms all', 'size: 2\nmin_size: 1\ncrush_rule: replicated_rule');
    expect(importOrThrow(THREE + text).inventory.ceph?.pools).toMatchObject([
      { name: 'vms', size: 2, minSize: 1, domain: 'host' },
    ]);
  });

  it.each([
    '-1 2.0 root default\n-3 2.0 host b\n4 ssd 2.0 osd.4 down 1.00000 1.00000',
    'ID CLASS WEIGHT REWEIGHT SIZE %USE VAR PGS STATUS\n4 ssd 2.0 1.00000 2 TiB 5.50 1.00 0 down',
    'osd.4 down in weight 1 up_from 5',
  ])('finds the OSD that is down in %j', (text) => {
    expect(importOrThrow(THREE + text).inventory.ceph?.osds).toMatchObject([{ id: 4, isDown: true }]);
  });

  it('reads the pool table without borders', () => {
    const text = 'Name Size Min Size PG Num\nvms 2 2 128 on replicated_rule 0.1\n';
    expect(importOrThrow(THREE + text).inventory.ceph?.pools).toMatchObject([
      { name: 'vms', size: 2, minSize: 2 },
    ]);
  });

  it('does not assume size 3 if ceph.conf sets another default', () => {
    const stateWith = (size: number) =>
      reportOf(`${THREE}rbd: vms\n\tcontent images\n\n[global]\nosd_pool_default_size = ${size}\n`).row(
        'node:a',
      )?.impact.storages[0]?.state;
    expect([stateWith(2), stateWith(3)]).toEqual(['unknown', 'paused']);
  });

  it('derives the nodes from the monitors if only `ceph status` is pasted', () => {
    const { cluster, riskOf } = reportOf(
      'health: HEALTH_WARN\nmon: 3 daemons, quorum a,b,c (age 2d)\nosd: 6 osds: 5 up (since 1h), 6 in (since 9d)\n',
    );
    expect(cluster.inventory.nodes.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
    expect(riskOf('osdDown').severity).toBe('critical');
  });
});
