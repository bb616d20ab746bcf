/** Common variations of the sound clusters' networks, backup jobs and Ceph. */
import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assess } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf, rowsOf } from '../support.ts';
import type { ClusterName } from './designs.ts';
import { END } from './entries.ts';
import { ONE_LINK } from './register-node.ts';
import { type Edit, reportOf, soundText } from './sound-clusters.ts';

/** The codes of all risks, followed by what was not checked. */
function remarksOn(name: ClusterName, ...edits: Edit[]): string[] {
  const cluster = clusterOf(soundText(name, ...edits), { hasRedundantStorage: name === 'san' });
  const { findings, notChecked } = assess(myClusterTexts('en'), cluster, rowsOf(cluster));
  return [...findings.map(({ risk }) => risk.code), ...notChecked];
}

const unplugged = (node: string, port: string): Edit => [
  `${node} ip link`,
  END,
  `9: ${port}: <NO-CARRIER,BROADCAST,MULTICAST,UP>\n`,
];

describe('a Ceph mesh', () => {
  it.each([
    ['whose addresses are in frr.conf', ''],
    ['with RSTP', 'auto vmbr1\niface vmbr1 inet static\n$1\tovs_type OVSBridge\n\tovs_ports nic3 nic4\n'],
  ])('%s is recognised, and so is its dead port', (_, stanza) => {
    const mesh: Edit = ['interfaces', /auto bond1\n.*\n(.*\n)(?:\t.*\n)+/, stanza];
    expect(remarksOn('ceph', mesh)).toEqual(['storageMesh']);
    expect(remarksOn('ceph', mesh, unplugged('pve2', 'nic4'))).toEqual(['linkDown', 'storageMesh']);
  });
});

describe('the second path to a SAN', () => {
  it('may be in the same subnet', () => {
    expect(remarksOn('san', ['interfaces', '10.3.0.1', '10.2.0.2'])).toEqual([]);
  });

  it('does not count while it is unplugged', () => {
    expect(remarksOn('san', unplugged('pve1', 'nic4'))).toEqual(['linkDown', 'storageNetwork']);
  });
});

describe('a guest network', () => {
  const onBridge = (settings: string): Edit[] => [
    ['interfaces', END, `auto inner\niface inner\n\t${settings}\n`],
    ['grep', 'vmbr0,tag=20', 'inner'],
  ];

  it.each<[string, Edit[]]>([
    ['an SDN VNet', onBridge('bridge_ports vmbr0.30')],
    ['a trunk', [['grep', 'tag=20', 'trunks=20;30']]],
  ])('on %s needs its VLAN on the target', (_, edits) => {
    expect(remarksOn('pair', ...edits)).toEqual([]);
    expect(remarksOn('pair', ...edits, ['pve2 cat', '2-4094', '2-29'])).toEqual(['unconnectedBridge']);
  });

  it('behind NAT needs no carrier on a node without its guests', () => {
    const nat = onBridge(
      'bridge-ports none\n\tpost-up iptables -t nat -A POSTROUTING -o vmbr0 -j MASQUERADE',
    );
    expect(remarksOn('pair', ...nat, unplugged('pve2', 'inner'))).toEqual([]);
  });
});

describe('backup jobs that are bound to a node', () => {
  const job = (node: string, selection: string): string =>
    `vzdump: ${node}\n\tschedule 02:30\n\t${selection}\n\tnode ${node}\n\tstorage pbs\n`;
  const jobs = (first: string, second: string): Edit => [
    'jobs.cfg',
    /.+/s,
    job('pve1', first) + job('pve2', second),
  ];

  it('must cover the failover target', () => {
    expect(remarksOn('pair', jobs('vmid 100,200', 'vmid 101'))).toEqual(['boundBackup']);
    expect(remarksOn('pair', jobs('all 1', 'all 1'))).toEqual([]);
  });

  it('leave no node name in an anonymised report', () => {
    const { inventory } = clusterOf(soundText('pair', jobs('vmid 100,200', 'vmid 101')));
    expect(anonymise(inventory).guests[0]?.unsavedOn).toEqual(['node2']);
  });
});

it.each([
  [3, 2, 44, false],
  [3, 2, 46, true],
  [3, 1, 75, false],
  [3, 4, 67, false],
  [3, 4, 68, true],
  [4, 2, 67, false],
  [4, 2, 68, true],
])(
  'Ceph on %i nodes with %i OSDs each, %i percent full, lacks room to recover: %s',
  (nodes, each, usedGib, lacksRoom) => {
    const cluster = clusterOf(soundText('ceph'));
    const osds = Array.from({ length: nodes * each }, (_, id) => ({
      id,
      node: `pve${1 + (id % nodes)}`,
      sizeGib: 1000,
    }));
    Object.assign(cluster.inventory.ceph ?? {}, { osds, usedGib, rawGib: 100 });
    expect(risksOf(cluster).map(({ code }) => code)).toEqual(lacksRoom ? ['cephReserve'] : []);
  },
);

describe('a QDevice in a guest', () => {
  it('is suspected from the name, unless the guest shows another address', () => {
    expect(remarksOn('pair', ['', /\bmail\b/, 'qdevice'])).toEqual([
      expect.stringMatching(/named like a QDevice.*qdevice \(101\)/),
    ]);
    expect(remarksOn('pair', ['', 'wiki', 'qdevice'])).toEqual([]);
  });

  it.each<[string, readonly Edit[]]>([
    ['nic0', [...ONE_LINK, ['interfaces', 'bridge-ports bond0', 'bridge-ports nic0']]],
    [
      'nic2',
      [
        ['corosync.conf', / +ring1_addr.*\n/g, ''],
        ['cfgtool', /LINK ID 1.*/s, ''],
      ],
    ],
  ])('is not relied on when its node loses the only link, %s', (port, edits) => {
    const quorumWith = (...more: Edit[]): string | undefined =>
      reportOf(soundText('pair', ...edits, ...more)).rows.find(
        ({ failure }) => failure.id === `cable:pve2:${port}`,
      )?.impact.quorum;
    expect(quorumWith()).toBe('holds');
    expect(quorumWith(['grep', /(.*101.conf:)memory/, '$1ipconfig0: ip=192.0.2.40/24\n$&'])).toBe('unknown');
  });
});

it('full RAM is reported once if both outputs show it', () => {
  const remarks = remarksOn(
    'pair',
    ['pvesh', /("id":"node\/pve1".*?"mem":)\d+/, `$1${65000 * 2 ** 20}`],
    ['pve1 free', /20480.*/, '65000 300 60 236 536'],
  );
  expect(remarks).toEqual(['memory', 'fullMemory', expect.stringContaining('needed by mail')]);
});

it('an old pool format is healthy, but an incompatible one is not', () => {
  const remarksWith = (format: string): string[] =>
    remarksOn('pair', ['pve1 zpool status', '  scan:', `status: The pool is formatted using ${format}.\n$&`]);
  expect(remarksWith('a legacy on-disk format')).toEqual([]);
  expect(remarksWith('an incompatible version')).toEqual([expect.stringContaining('incompatible')]);
});
