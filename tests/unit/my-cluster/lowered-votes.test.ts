/** Clusters that expect fewer votes than are configured: after an override, or because a node has booted alone. */
import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { inventorySchema } from '#my-cluster/inventory.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf, corosyncConf, rowsOf } from './support.ts';

const NAMES = ['ash', 'elm', 'oak', 'yew'];
const QDEVICE_ROWS = { votes: '1 Qdevice', silent: '0 Qdevice (votes 1)' };

interface Status {
  readonly members?: readonly number[];
  readonly qdevice?: keyof typeof QDEVICE_ROWS;
  readonly version?: number;
}

/** `pvecm status` on the first member. */
function status(expected: number, { members = [1], qdevice, version = 4 }: Status = {}): string {
  const total = members.length + Number(qdevice === 'votes');
  const isQuorate = 2 * total > expected;
  const state = qdevice ? `A,${qdevice === 'votes' ? 'V' : 'NV'},NMW ` : '';
  return `root@${NAMES[(members[0] ?? 1) - 1]}:~# pvecm status
Cluster information
Name: grove
Config Version: ${version}
Quorate: ${isQuorate ? 'Yes' : 'No'}
Expected votes: ${expected}
Highest expected: ${expected}
Total votes: ${total}
Quorum: ${Math.floor(expected / 2) + 1}${isQuorate ? '' : ' Activity blocked'}
Flags:${isQuorate ? ' Quorate' : ''}${qdevice ? ' Qdevice' : ''}
Nodeid Votes ${qdevice ? 'Qdevice ' : ''}Name
${members.map((id, at) => `0x0000000${id} 1 ${state}10.0.0.${id}${at === 0 ? ' (local)' : ''}\n`).join('')}${
  qdevice ? `0x00000000 ${QDEVICE_ROWS[qdevice]}\n` : ''
}`;
}

const conf = (size: number, hasQdevice = false) =>
  `root@ash:~# cat /etc/pve/corosync.conf\n${corosyncConf(NAMES.slice(0, size))}`.replace(
    'quorum {\n',
    hasQdevice ? '$&device {\nmodel: net\nvotes: 1\nnet {\nalgorithm: ffsplit\nhost: 10.0.9.9\n}\n}\n' : '$&',
  );

const LOWER = 'root@ash:~# pvecm expected 1\n';
const LOWER_WITH_QDEVICE = `root@ash:~# systemctl stop corosync-qdevice
root@ash:~# corosync-cmapctl -s quorum.device.votes u32 0\n${LOWER}`;
const LINKS = `root@ash:~# corosync-cfgtool -s
Local node ID 1, transport knet\nLINK ID 0 udp\nnodeid: 1: localhost\nnodeid: 2: disconnected\n`;
const HA = `root@ash:~# ha-manager status
quorum OK
master elm (old timestamp - dead?, Tue Mar  3 08:00:00 2026)
lrm ash (active, Tue Mar  3 09:00:00 2026)
lrm elm (old timestamp - dead?, Tue Mar  3 08:00:00 2026)
service vm:100 (ash, started)
service vm:101 (elm, recovery)
root@ash:~# pvesr status
JobID Enabled Target LastSync NextSync Duration FailCount State
100-0 No local/elm - - - 0 OK\n`;
const API = `root@ash:~# pvesh get /cluster/status --output-format json
[{"type":"cluster","name":"grove","quorate":1},{"type":"node","name":"ash","nodeid":1,"online":1},{"type":"node","name":"elm","nodeid":2,"online":0}]\n`;

function reportOf(text: string) {
  const cluster = clusterOf(text);
  const rows = rowsOf(cluster);
  const risks = risksOf(cluster, rows).map((risk) => ({
    code: risk.code,
    ...riskText(myClusterTexts('en'), cluster, risk),
  }));
  const offline = cluster.inventory.nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name);
  return {
    ...cluster,
    offline,
    risks,
    codes: risks.map(({ code }) => code),
    commandsForOffline: risks
      .flatMap(({ commands }) => commands)
      .filter(({ node }) => offline.includes(node)),
    quorums: rows.filter(({ failure }) => failure.kind === 'node').map(({ impact }) => impact.quorum),
  };
}

function expectNodesKeptOff({ risks, commandsForOffline }: ReturnType<typeof reportOf>): void {
  expect(commandsForOffline).toEqual([]);
  const advice = risks.flatMap(({ fix, commands }) => [fix, ...commands.map(({ condition }) => condition)]);
  expect(advice.join('\n')).not.toMatch(
    /switch [\w ]+ on\b|bring [\w ]+ back|online|enable the job|add a QDevice/i,
  );
}

describe('an override', () => {
  const silent = { qdevice: 'silent' } as const;
  const CASES: [string, string, string[]][] = [
    ['a pair', status(1) + conf(2), ['elm']],
    ['a pair with a QDevice', conf(2, true) + status(1), ['elm']],
    ['a pair with HA and a disabled job', status(1) + HA + conf(2, true), ['elm']],
    ['one node of three', status(1) + conf(3), ['elm', 'oak']],
    ['two nodes of three', status(2, { members: [1, 3] }) + conf(3), ['elm']],
    ['two nodes of four with a QDevice', status(2, { members: [1, 2] }) + conf(4, true), ['oak', 'yew']],
    ['a status with the links', status(1) + LINKS, ['node2']],
    ['before and after', status(2) + LOWER + status(1), ['node2']],
    ['before and after, with HA', status(2) + LOWER + status(1) + HA, ['elm']],
    ['before and after, without the command', status(3) + status(1), ['node2', 'node3']],
    ['before and after, with a QDevice', status(3, silent) + LOWER_WITH_QDEVICE + status(1), ['node2']],
    ['before and after, following a reboot', status(2, silent) + LOWER_WITH_QDEVICE + status(1), ['node2']],
    ['before and after, below corosync.conf', conf(2, true) + status(3, silent) + status(1), ['elm']],
    ['a healthy status first', status(2, { members: [1, 2] }) + status(1) + conf(2), ['elm']],
    ['an excerpt', `${conf(2)}Expected votes: 1\nTotal votes: 1\n`, ['elm']],
    ['quorum without a majority in the API', conf(2) + API, ['elm']],
  ];

  it.each(CASES)('is reported for %s', (_, text, offline) => {
    const report = reportOf(text);
    expect(report.risks[0]).toMatchObject({ code: 'quorumOverridden', page: 'how-to/start-without-quorum' });
    expect([report.offline, report.inventory.ambiguities]).toEqual([offline, undefined]);
    expect(report.inventory.flaws?.filter(({ kind }) => kind !== 'state') ?? []).toEqual([]);
    expectNodesKeptOff(report);
  });

  it('is reported if the other side of a broken network was pasted after it', () => {
    const report = reportOf(conf(2) + status(1) + status(2, { members: [2] }));
    expect(report.codes[0]).toBe('quorumOverridden');
    expectNodesKeptOff(report);
  });

  it('keeps the QDevice that an earlier status shows, and ends with the loss of the last node', () => {
    const { inventory, quorums } = reportOf(status(3, silent) + LOWER_WITH_QDEVICE + status(1));
    expect([inventory.hasQdevice, quorums]).toEqual([true, ['lost']]);
  });

  it('survives a share link', () => {
    const { inventory } = clusterOf(status(1) + conf(2));
    expect(inventorySchema.parse(anonymise(inventory)).loweredVotes).toBe('overridden');
  });

  it.each([
    ['one expected vote', status(1)],
    ['one expected vote, and a node that HA may list after its removal', status(1) + HA],
    ['all votes, but a node that the API calls offline', status(1) + API],
    ['the command without a status after it', conf(2) + status(2) + LOWER],
    ['the command and the state of HA', LOWER + HA],
  ])('cannot be told from %s', (_, text) => {
    const report = reportOf(text);
    expect(report.codes).toContain('maybeOverridden');
    expect(report.codes).not.toContain('quorumOverridden');
    expectNodesKeptOff(report);
  });

  it.each([
    ['a cluster of one node', status(1) + conf(1)],
    ['a node that is down', status(2) + conf(2)],
    ['a command without effect', status(3, silent) + LOWER + status(3, silent)],
    ['the return of the node', status(1) + status(2, { members: [2, 1] }) + conf(2)],
    ['a removal', status(3, { members: [1, 2] }) + status(2, { members: [1, 2], version: 5 })],
    ['a removal after an override', status(2) + LOWER + status(1, { version: 5 }) + conf(1)],
    [
      'a QDevice that has been removed',
      status(3, { members: [1, 2], ...silent }) + status(2, { members: [1, 2], version: 5 }),
    ],
  ])('is not read into %s', (_, text) => {
    expect(clusterOf(text).inventory.loweredVotes).toBeUndefined();
  });
});

describe('a node that has not seen its peer since it booted', () => {
  const alone = status(2, { qdevice: 'votes' });

  it.each([
    ['with corosync.conf and HA', alone + LINKS + HA + conf(2, true), 'missingVotes', ['elm']],
    ['with HA', alone + HA, 'missingVotes', ['elm']],
    ['by itself', alone, 'missingVotes', ['node2']],
    [
      'without the vote of the QDevice',
      status(2, { qdevice: 'silent' }) + conf(2, true),
      'noQuorum',
      ['elm'],
    ],
    ['without the service of the QDevice', status(2) + conf(2, true), 'noQuorum', ['elm']],
  ])('has no override, and its loss is a total outage: %s', (_, text, code, offline) => {
    const report = reportOf(text);
    expect(report.inventory).toMatchObject({ loweredVotes: 'sinceBoot', hasQdevice: true });
    expect(report.codes).toContain(code);
    expect([report.offline, report.quorums, report.commandsForOffline]).toEqual([offline, ['lost'], []]);
    expect([report.inventory.ambiguities, report.inventory.read?.includes('quorum')]).toEqual([
      undefined,
      true,
    ]);
  });

  it('is also recognised among four nodes', () => {
    const { offline, codes } = reportOf(status(4, { members: [1, 2, 3], qdevice: 'votes' }) + conf(4, true));
    expect([offline, codes[0]]).toEqual([['yew'], 'missingVotes']);
  });
});

describe('without corosync.conf', () => {
  const lrms = (size: number) => `root@ash:~# ha-manager status
quorum OK
master ash (active, Tue Mar  3 09:00:00 2026)
${NAMES.slice(0, size)
  .map(
    (name) =>
      `lrm ${name} (${name === 'elm' ? 'old timestamp - dead?' : 'active'}, Tue Mar  3 09:00:00 2026)\n`,
  )
  .join('')}service vm:100 (ash, started)\n`;
  const filtered = (members: number) =>
    `root@ash:~# pvecm status | grep -E 'Nodes|Quorate|Expected'\nNodes: ${members}\nQuorate: Yes\nExpected votes: 3\n`;

  it.each([
    ['three nodes', filtered(2) + lrms(3), ['lost', 'lost']],
    ['a text from a word processor', filtered(2) + lrms(3).replace(' - ', ' – '), ['lost', 'lost']],
    ['a pair with a QDevice', filtered(1) + lrms(2), ['lost']],
  ])('the number of members and an old LRM show the offline node of %s', (_, text, quorums) => {
    expect(reportOf(text)).toMatchObject({
      offline: ['elm'],
      quorums,
      codes: expect.arrayContaining(['missingVotes']),
    });
  });

  it.each([
    lrms(3),
    'root@ash:~# cat /etc/pve/storage.cfg\nzfspool: fast\n\tpool tank\n\tnodes ash,oak,elm\n',
  ])('two expected votes are no pair if other output names three nodes (%#)', (other) => {
    const report = reportOf(status(2, { members: [1, 3] }) + other);
    expect([report.inventory.nodes.length, report.offline]).toEqual([3, ['elm']]);
    expect(report.codes).toContain('maybeOverridden');
    expectNodesKeptOff(report);
  });

  it('an old LRM is only a stopped service if every node is a member', () => {
    expect(reportOf(filtered(3) + lrms(3))).toMatchObject({
      offline: [],
      codes: expect.arrayContaining(['lrmStopped']),
    });
  });

  it('a filtered status with two expected votes may be an override too', () => {
    expect(reportOf(filtered(2).replace('votes: 3', 'votes: 2') + lrms(3)).codes).toContain(
      'maybeOverridden',
    );
  });

  it('an HA guest that the list shows as stopped is down', () => {
    const list = (state: string) => `root@ash:~# qm list\n100 web ${state} 2048 32.00 0\n`;
    expect(reportOf(lrms(1) + list('stopped')).codes).toContain('haGuestDown');
    expect(reportOf(lrms(1) + list('stopped') + list('running')).codes).not.toContain('haGuestDown');
  });
});
