import { describe, expect, it } from 'vitest';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { REPORT } from './pvereport.ts';
import { corosyncConf, facts, importOrThrow } from './support.ts';

const layout = (text: string) =>
  facts(text).pools.map(
    (pool: { name: string; vdevs: object[] }) =>
      `${pool.name}: ${pool.vdevs.map((vdev) => Object.values(vdev).join(' ')).join(', ')}`,
  );
const notes = (text: string) => importOrThrow(text).paste.notes.map(({ code, line }) => `${code} ${line}`);
const times = (count: number, line: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => line(at)).join('\n');

describe('pvereport', () => {
  it('gives the facts of its sections and none from the rest', () => {
    expect(facts(REPORT)).toEqual({
      nodes: [
        { name: 'alpha', id: 1, votes: 1, addresses: ['fd00::1%32567'] },
        { name: 'beta', id: 2, votes: 1, addresses: ['fd00::2'] },
      ],
      expectedVotes: 3,
      totalVotes: 2,
      quorate: true,
      qdevice: true,
      pools: [{ name: 'rpool', state: 'DEGRADED', vdevs: [{ class: 'data', type: 'mirror', width: 2 }] }],
      storages: [
        { id: 'local-zfs', type: 'zfspool' },
        { id: 'fast', type: 'linstor' },
      ],
      guests: [{ id: 100 }, { id: 200 }, { id: 201 }],
    });
    expect(notes(REPORT)).toEqual([]);
  });

  it('merges facts about the same object from several commands', () => {
    const { inventory } = importOrThrow(REPORT);
    expect(inventory).toMatchObject({ hasBonds: true, isQdeviceSilent: true, missingVotes: 1 });
    expect(inventory.guests).toMatchObject([
      { node: 'alpha', memoryMib: 4096, diskGib: 32, storages: ['local-zfs'] },
      { name: 'proxy', type: 'ct' },
      { name: 'backup', isStopped: true },
    ]);
    const disks = [{ sizeBytes: 928 * 2 ** 30, isFailed: undefined }, { isFailed: true }];
    expect(inventory.pools).toMatchObject([{ node: 'alpha', usedPercent: 86, vdevs: [{ disks }] }]);
  });
});

describe('pools', () => {
  it('reads classes, removed vdevs and several pools from a list without indentation', () => {
    const text = `a 9T 1T 8T - - 1% 11% 1.00x ONLINE -
raidz3-0 8T 1T 7T - - 1% 12% - ONLINE
${times(5, (at) => `d${at} - - - - - - - - ONLINE`)}
indirect-1 - - - - - - - - ONLINE
lone 1,5T 1G 1,5T - - 0% 0,1% - ONLINE
dedup - - - - - - - - -
mirror-3 1T 1G 1T - - 0% 0% - ONLINE
e1 - - - - - - - - ONLINE
e2 - - - - - - - - ONLINE
spare - - - - - - - - -
s1 1T - - - - - - - AVAIL
b 1T 1G 1T - - 1% 0% 1.00x ONLINE -
f1 1T 1G 1T - - 0% 0% - ONLINE`;
    expect(layout(text)).toEqual([
      'a: data raidz3 5, data disk 1, dedup mirror 2, spare disk 1',
      'b: data disk 1',
    ]);
  });

  it('distinguishes a single-disk vdev after a RAIDZ from a member, also in the old notation', () => {
    const text =
      'tank ONLINE 0 0 0\n  raidz ONLINE 0 0 0\n    a ONLINE 0 0 0\n    spare DEGRADED 0 0 0\n      b FAULTED 1.2K 0 0\n      s ONLINE 0 0 0\n  c ONLINE 0 0 0';
    expect(layout(text)).toEqual(['tank: data raidz1 2, data disk 1']);
  });

  it('distinguishes pools of the same name by their prompts', () => {
    const pool = (host: string, disks: string) => `root@${host}:~# zpool status\ntank ONLINE 0 0 0\n${disks}`;
    const { inventory } = importOrThrow(
      `${pool('a', ' x ONLINE 0 0 0')}\n${pool('b', ' y ONLINE 0 0 0\n z ONLINE 0 0 0')}`,
    );
    expect(inventory.pools.map(({ node, vdevs }) => [node, vdevs.length])).toEqual([
      ['a', 1],
      ['b', 2],
    ]);
  });
});

describe('other formats', () => {
  it('reads resources.cfg, pvesr list and a lost quorum', () => {
    const text =
      "vm: 100\n\tstate started\n\nct: 101\n100-0 local/b mon..fri 22:00 - yes\nquorum No quorum on node 'a'!";
    expect(facts(text)).toEqual({
      quorate: false,
      guests: [
        { id: 100, ha: true },
        { id: 101, ha: true },
      ],
      replication: [{ id: '100-0', target: 'b', schedule: 'mon..fri 22:00' }],
    });
  });

  it('reads a shortened guest configuration', () => {
    const { inventory } = importOrThrow('qm config 100\nboot: c\n[...]\nmemory: 512');
    expect(inventory.guests).toMatchObject([{ id: 100, memoryMib: 512 }]);
  });

  it('reads output that is quoted as comments, but no comments next to real output', () => {
    const comments = '# dir: old\n#   path /old\n#   content iso\n';
    expect(facts(comments).storages).toEqual([{ id: 'old', type: 'dir' }]);
    expect(facts(`${comments}dir: new`).storages).toEqual([{ id: 'new', type: 'dir' }]);
  });

  it('adds the nodes that the expected votes imply', () => {
    const { inventory } = importOrThrow(
      'Expected votes: 3\nNodeid Votes Name\n0x00000002 1 10.0.0.2 (local)',
    );
    expect(inventory.nodes.map(({ id, isAssumed }) => [id, isAssumed])).toEqual([
      [2, undefined],
      [1, true],
      [3, true],
    ]);
    expect(new Set(inventory.nodes.map(({ name }) => name))).toEqual(new Set(['node1', 'node2', 'node3']));
  });
});

describe('unclear text', () => {
  it.each([
    ['Quorate: Yes\n\nQuorate: No', 'conflict 3'],
    ['service vm:100 (a, started)\nservice vm:100 (b, started)', 'conflict 2'],
    [`${corosyncConf(['a', 'b'])}Expected votes: 3`, 'voteSum 18'],
    [`${corosyncConf(['a'])}service vm:100 (z, started)`, 'unknownNode 12'],
    ['nodelist {\nnode {\nname: a', 'cutOff 1'],
    ['lrm a (idle)\nlrm b (idle)\n0x00000001 1 10.0.0.1\n0x00000002 1 10.0.0.2', 'pairedByOrder 3'],
    ['quorum OK\nboot: c\nmemory: 512', 'noGuestId 2'],
    ['quorum OK\nmirror-0 ONLINE 0 0 0\n  sda ONLINE 0 0 0', 'noPoolName 2'],
    ['local: 100-0\n target b\n source a\n schedule often', 'badSchedule 1'],
  ])('names the line in %j', (text, note) => {
    expect(notes(text)).toEqual([note]);
  });

  it('lists what was read and what was ignored', () => {
    const { paste } = importOrThrow('Hello\nall\nquorum OK\nlrm a (idle)\nThanks');
    expect(paste.read).toEqual([{ format: 'ha-manager status', from: 3, to: 4 }]);
    expect(paste.ignored).toEqual([
      { from: 1, to: 2, text: 'Hello' },
      { from: 5, to: 5, text: 'Thanks' },
    ]);
  });
});

describe('refusals', () => {
  const nodes = (count: number) => times(count, (at) => `lrm n${at} (idle)`);
  const guests = (count: number) => times(count, (at) => `${100 + at} running ct${at}`);

  it('names the cause', () => {
    const texts = [' \n', 'Dear diary', 'x'.repeat(5 * 2 ** 20 + 1), nodes(33), guests(1001)];
    expect(texts.map(facts)).toEqual(['empty', 'unrecognised', 'bytes', 'nodes', 'guests']);
    expect(importCluster('Expected votes: 4000000000')).toEqual({ ok: false, refusal: 'nodes' });
  });

  it('accepts a cluster at the limits', () => {
    const { inventory } = importOrThrow(`${nodes(32)}\n${guests(1000)}`);
    expect([inventory.nodes.length, inventory.guests.length]).toEqual([32, 1000]);
  });
});
