import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import type { Guest, Inventory, Vdev } from '#my-cluster/inventory.ts';
import { fixOf, guestOf, nodesOf, withheld } from './support.ts';

describe('the QDevice', () => {
  const INSTALL = [
    'QDevice# apt install corosync-qnetd',
    'a# apt install corosync-qdevice',
    'b# apt install corosync-qdevice',
  ];
  const SET_UP = "a# pvecm qdevice setup '<QDEVICE-ADDRESS>'";
  const inside = { hasQdevice: true, qdeviceNode: 'a', qdeviceGuest: 100 };

  it('is also installed on a node that is offline now', () => {
    const { lines, commands, page } = fixOf('twoVotes', { nodes: nodesOf({}, { isOffline: true }) });
    expect([lines, page]).toEqual([[...INSTALL, SET_UP], 'how-to/replace-qdevice']);
    expect(commands[2]?.condition).toContain('offline');
  });

  it('is removed only when its new host is ready', () => {
    const { lines, trial } = fixOf('qdeviceOnNode', { ...inside, nodes: nodesOf({}, {}) });
    expect(lines).toEqual([...INSTALL, 'a# pvecm qdevice remove', SET_UP]);
    expect(trial).toMatchObject({ hasQdevice: true, qdeviceNode: undefined, qdeviceGuest: undefined });
  });

  it('is not set up for three nodes, or beside one that has to stay', () => {
    expect(fixOf('qdeviceOnNode', inside).lines).toEqual(['a# pvecm qdevice remove']);
    expect(fixOf('qdeviceOnNode', { ...inside, nodes: nodesOf({ votes: 2 }, {}) }).lines).toEqual([]);
  });
});

it.each(['  ', '\t', ''])('the token fix removes consensus too, indented with %j', (indent) => {
  const { commands, trial } = fixOf('longToken', { tokenMs: 30_000, consensusMs: 36_000 });
  const scripts = commands.flatMap(({ line }) => /^sed -i '(.*)' /.exec(line)?.[1] ?? []);
  const input = `totem {\n${indent}token: 30000\n${indent}consensus: 36000\n  version: 2\n}\n`;
  const edited = execFileSync(
    'sed',
    scripts.flatMap((script) => ['-e', script]),
    { input, encoding: 'utf8' },
  );
  expect(edited).toBe('totem {\n  token_coefficient: 125\n  version: 2\n}\n');
  expect(trial).toMatchObject({ tokenMs: undefined, consensusMs: undefined });
});

it.each(['locked', 'haError', 'noReplica', 'haNoMaster'] as const)('%s waits for a lost quorum', (code) => {
  const waits = (lacksQuorum: boolean) =>
    fixOf(code, { lacksQuorum }).commands.filter(({ condition }) => condition?.includes('Restore quorum'));
  expect([waits(true).length, waits(false).length]).toEqual([1, 0]);
});

describe('HA', () => {
  const one = (more: Partial<Guest> = {}) => ({
    guests: [guestOf(100, { isHa: false, storages: ['nas'], ...more })],
  });
  const tight = { memoryMib: 16_000, usedMemoryMib: 13_000 };

  it('is offered for a guest that can start elsewhere', () => {
    expect(fixOf('notHa', one()).lines).toEqual(['a# ha-manager add vm:100 --state started']);
  });

  it.each<[string, Partial<Inventory>, RegExp?]>([
    ['the QDevice in the guest', { qdeviceNode: 'a', qdeviceGuest: 100 }, /runs the QDevice/],
    ['the QDevice on a node', { qdeviceNode: 'b' }, /risks to quorum/],
    ['two votes', { nodes: nodesOf({}, {}) }, /risks to quorum/],
    ['two_node', { nodes: nodesOf({}, {}), twoNode: true }, /risks to quorum/],
    ['an offline node', { nodes: nodesOf({}, {}, { isOffline: true }) }, /risks to quorum/],
    ['too little free RAM', { nodes: nodesOf({}, tight, tight) }],
    [
      'RAM that other HA guests need',
      { nodes: nodesOf({}, tight, tight), guests: [...one({ memoryMib: 2500 }).guests, guestOf(101)] },
    ],
    ['a local ISO image', one({ ties: [{ kind: 'iso', key: 'ide2', value: 'local:iso/a.iso' }] })],
    [
      'a storage that its own node serves',
      { storages: [{ id: 'nas', kind: 'external', type: 'nfs', serverNode: 'a' }] },
    ],
    ['too few CPUs', { ...one({ cpus: 24 }), nodes: nodesOf({ cpus: 32 }, { cpus: 16 }, { cpus: 8 }) }],
    ['a lock', one({ lock: 'create' })],
    ['an unread configuration', one({ isConfigRead: false })],
    [
      'an empty replica',
      one({ storages: ['zfs'], replicas: [{ node: 'b', schedule: '*/5', state: 'neverRun' }] }),
    ],
    [
      'an outdated replica',
      one({ storages: ['zfs'], replicas: [{ node: 'b', schedule: '*/5', state: 'failing' }] }),
    ],
    ['a disabled storage', { storages: [{ id: 'nas', kind: 'external', type: 'nfs', isDisabled: true }] }],
  ])('is withheld with %s', (_, facts, reason = /No command sets up failover for g100/) => {
    expect(fixOf('notHa', { ...one(), ...facts })).toMatchObject(withheld(reason));
  });
});

describe('a disk', () => {
  const fixesOf = (name: string) => {
    const vdevs: Record<'failedDisk' | 'noRedundancy' | 'spareInUse', Vdev> = {
      failedDisk: { class: 'data', type: 'mirror', disks: [{ name }, { name: '1234567', isFailed: true }] },
      noRedundancy: { class: 'data', type: 'disk', disks: [{ name }] },
      spareInUse: {
        class: 'data',
        type: 'mirror',
        disks: [{ name: 'sdx', replaces: name }, { name: 'sdy' }],
      },
    };
    const place = { name: 'system', node: 'a' };
    return (['failedDisk', 'noRedundancy', 'spareInUse'] as const).map((code) =>
      fixOf(code, { pools: [{ ...place, vdevs: [vdevs[code]] }] }, [place]),
    );
  };

  it.each(['sda3', 'nvme0n1p3', 'ata-SSD_1-part3', 'vdb12'])(
    '%s may be a boot disk, whatever its pool is called',
    (name) => {
      for (const fix of fixesOf(name))
        expect(fix).toMatchObject({ lines: [], page: 'how-to/replace-boot-disk' });
    },
  );

  it.each(['sda', 'sda1', 'nvme0n2', 'ata-SSD_p3', 'wwn-0x53-part1'])(
    '%s is a data disk, whose successor is checked first',
    (name) => {
      const condition = expect.stringContaining('no smaller');
      expect(fixesOf(name).flatMap(({ commands }) => commands)).toMatchObject([
        { line: expect.stringContaining('zpool replace'), condition },
        { line: expect.stringContaining('zpool attach'), condition },
        { line: `zpool detach 'system' '${name}'` },
      ]);
    },
  );
});
