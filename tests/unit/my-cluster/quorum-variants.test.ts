import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, corosyncConf, facts, importOrThrow } from './support.ts';

const risks = (text: string) => risksOf(clusterOf(text)).map(({ code }) => code);
const names = (text: string) => importOrThrow(text).inventory.nodes.map(({ name }) => name);

describe('the name of the format', () => {
  const output = (id: string) =>
    `Quorum information\nQuorum provider: corosync_votequorum\nNodes: 1\nNode ID: ${id}\nQuorate: Yes\n`;

  it.each([
    [output('0x00000001'), ['pvecm status']],
    [output('1'), ['corosync-quorumtool']],
    [`root@elm:~# corosync-quorumtool -siH\n${output('0x00000001')}`, ['corosync-quorumtool']],
    [`${output('1')}# pvecm status\n${output('0x00000001')}`, ['corosync-quorumtool', 'pvecm status']],
    ['# pvecm nodes\nMembership information\n1 1 elm', ['pvecm nodes']],
  ])('follows the command or the node id in %j', (text, formats) => {
    expect(importOrThrow(text).paste.read.map(({ format }) => format)).toEqual(formats);
  });
});

describe('a QDevice', () => {
  const members = '0x00000001 1 NA,NV,NMW 10.0.0.1 (local)\n0x00000002 1 NA,NV,NMW 10.0.0.2\n';

  const quorum = (inner = '') => `quorum {\nprovider: corosync_votequorum\n${inner}}\n`;
  const device = 'device {\nmodel: net\nnet {\nhost: 10.0.0.9\n}\n}\n';
  const multipath = 'devices {\n\tdevice {\n\t\tvendor "ACME"\n\t}\n}\n';

  it.each([
    ['multipath.conf', `# cat /etc/multipath.conf\n${multipath}`],
    ['a blacklist', 'blacklist {\n\tdevice {\n\t\tvendor "ACME"\n\t}\n}\n'],
    ['a block beside the whole file', device],
    ['another section of corosync.conf', `totem {\n${device}}\n`],
  ])('is not read from %s', (_, other) => {
    const nodes = corosyncConf(['elm', 'oak'], 2);
    for (const text of [nodes + other, other + nodes]) {
      expect([facts(text).qdevice, risks(text), importOrThrow(text).paste.notes]).toEqual([
        false,
        ['twoVotes'],
        [],
      ]);
    }
    expect(facts(`Expected votes: 2\n${other}`).qdevice).toBe(other === device || undefined);
  });

  it('is not read from multipath.conf after a quorum section that is cut off', () => {
    expect(facts(`Expected votes: 2\nquorum {\n${multipath}`).qdevice).toBeUndefined();
  });

  it('is read from the quorum section, whatever follows', () => {
    const { settings } = importOrThrow(quorum(device) + multipath).paste;
    expect(settings).toMatchObject({ qdevice: true, qdeviceHost: '10.0.0.9' });
  });

  it('is known from the state column alone', () => {
    expect(facts(`Flags: Quorate\n${members}`).qdevice).toBe(true);
    expect(risks(`Flags: Quorate\n${members}`)).toEqual(['missingVotes']);
  });

  it.each(['Qdevice (votes 0)', 'Qdevice'])('breaks no tie if it has no vote to give: %s', (row) => {
    const text = `Expected votes: 2\nTotal votes: 2\nFlags: Quorate\n${members}0x00000000 0 ${row}`;
    expect([risks(text), importOrThrow(text).paste.notes]).toEqual([['twoVotes'], []]);
  });

  it('implies no further nodes with several votes', () => {
    const rows = [1, 2, 3].map((id) => `0x0000000${id} 1 A,V,NMW 10.0.0.${id}\n`).join('');
    const text = `Expected votes: 5\nTotal votes: 5\n${rows}0x00000000 2 Qdevice`;
    expect([names(text).length, risks(text)]).toEqual([3, ['oddQdevice']]);
  });
});

describe('Proxmox VE 3', () => {
  const status = (lines: string) => `Config Version: 4\nCluster Name: grove\n${lines}\nPorts Bound: 0`;

  it('has quorum unless activity is blocked', () => {
    const text = (quorum: string) =>
      status(`Total votes: 1\nQuorum: ${quorum}\nActive subsystems: 5\nFlags:`);
    expect([facts(text('1')).quorate, facts(text('2 Activity blocked')).quorate]).toEqual([undefined, false]);
  });

  it('reads the two-node mode', () => {
    const text = status('Expected votes: 1\nTotal votes: 2\nActive subsystems: 5\nFlags: 2node');
    expect(importOrThrow(text).inventory).toMatchObject({ name: 'grove', twoNode: true, nodes: [{}, {}] });
  });

  it('reads the node list', () => {
    const text = 'Node Sts Inc Joined Name\n1 M 12 2014-05-06 07:08:09 elm\n2 X 16 oak';
    expect(importOrThrow(text).inventory.nodes).toMatchObject([
      { id: 1, name: 'elm', isOffline: undefined },
      { id: 2, name: 'oak', isOffline: true },
    ]);
  });
});

it('reads a corosync.conf that was condensed with semicolons', () => {
  expect(facts('node { name: elm; nodeid: 4; ring0_addr: fd00::4; }').nodes).toEqual([
    { name: 'elm', id: 4, addresses: ['fd00::4'] },
  ]);
});

it('adds the node of a service and the source of a replication job', () => {
  expect(names('lrm elm (active, Tue)\nservice vm:100 (oak, started)')).toEqual(['elm', 'oak']);
  expect(importOrThrow('100-0 Yes local/elm - pending - 0 OK').inventory.guests).toMatchObject([
    { node: 'node2', replicas: [{ node: 'elm' }] },
  ]);
});
