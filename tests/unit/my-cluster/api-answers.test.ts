import { describe, expect, it } from 'vitest';
import { corosyncConf, facts, importOrThrow } from './support.ts';

const GIB = 2 ** 30;
const RESOURCES = [
  {
    id: 'qemu/100',
    type: 'qemu',
    vmid: 100,
    node: 'elm',
    name: 'a]"b',
    status: 'running',
    maxmem: 4 * GIB,
    hastate: 'started',
    pool: 'web',
  },
  { id: 'lxc/101', type: 'lxc', vmid: 101, node: 'oak', status: 'stopped', lock: 'backup' },
  { id: 'qemu/900', type: 'qemu', vmid: 900, node: 'elm', status: 'stopped', template: 1 },
  { id: 'node/elm', type: 'node', node: 'elm', status: 'online', maxmem: 64 * GIB, mem: 16 * GIB },
  { id: 'node/oak', type: 'node', node: 'oak', status: 'offline' },
  { id: 'storage/elm/local', type: 'storage', node: 'elm', storage: 'local', content: 'iso,'.repeat(100) },
];

const get = (path: string, answer: unknown) =>
  `root@elm:~# pvesh get ${path} --output-format json\n${JSON.stringify(answer)}\n`;
const inventory = (text: string) => importOrThrow(text).inventory;

describe('/cluster/resources', () => {
  const compact = JSON.stringify(RESOURCES);

  it.each([
    ['with its command', get('/cluster/resources', RESOURCES)],
    ['compact', compact],
    ['pretty', JSON.stringify(RESOURCES, null, 3)],
    ['from HTTP', JSON.stringify({ data: RESOURCES })],
    ['wrapped by a terminal', compact.replace(/.{80}/g, '$&\n')],
    ['in a forum', `[CODE]${compact}[/CODE]`],
  ])('is read %s', (_, text) => {
    expect(inventory(text)).toMatchObject({
      flaws: undefined,
      nodes: [
        { name: 'elm', memoryMib: 65536, usedMemoryMib: 16384, read: ['guests', 'memory'] },
        { name: 'oak', isOffline: true, read: ['guests'] },
      ],
      guests: [
        { id: 100, type: 'vm', node: 'elm', memoryMib: 4096, isHa: true },
        { id: 101, type: 'ct', node: 'oak', isStopped: true, lock: 'backup' },
      ],
    });
    expect(Object.keys(facts(text))).toEqual(['nodes', 'guests']);
  });

  it.each([
    get('/cluster/resources --type node', RESOURCES.slice(3, 5)),
    get('/cluster/resources', RESOURCES).replace('json', "json | jq 'map(select(.name))'"),
    JSON.stringify(RESOURCES.slice(0, 2)),
  ])('does not count as a complete guest list when it is filtered', (text) => {
    expect(inventory(text).nodes.flatMap(({ read }) => read)).not.toContain('guests');
  });

  it('determines which guests a backup job of a pool covers', () => {
    const jobs = get('/cluster/backup', [
      { id: 'b', type: 'vzdump', schedule: '21:00', pool: 'web', storage: 'pbs', enabled: true },
    ]);
    expect(inventory(`${compact}\n${jobs}`).guests.map(({ backups }) => backups)).toEqual([['pbs'], []]);
  });

  it('is reported with its line when broken, unless a complete response follows', () => {
    const whole = get('/cluster/resources', RESOURCES);
    const before = corosyncConf(['elm', 'oak']);
    const line = before.split('\n').length + 1;
    const cut = `${before}${whole.slice(0, 200)}\n`;
    expect(inventory(cut).flaws).toMatchObject([{ kind: 'cutOff', topic: 'guests', line }]);
    expect(inventory(before + whole.replace('"vmid":100', '"vmid":')).flaws).toMatchObject([
      { kind: 'unclear', line },
    ]);
    expect(inventory(before + compact.slice(0, 200)).flaws).toMatchObject([
      { kind: 'cutOff', line: line - 1 },
    ]);
    expect(inventory(cut + whole).flaws).toBeUndefined();
  });
});

it('refuses input that consists only of broken JSON', () => {
  const compact = JSON.stringify(RESOURCES);
  expect([facts(compact.slice(0, 90)), facts(compact.replace(/]$/, ',]'))]).toEqual(['json', 'json']);
});

it('ignores JSON that is not from the API', () => {
  const { inventory, paste } = importOrThrow(`${corosyncConf(['elm'])}{\n"colour": [1, 2]\n}\n`);
  expect([inventory.flaws, paste.ignored.length]).toEqual([undefined, 1]);
});

it('counts an empty list as read', () => {
  const text = corosyncConf(['elm']) + get('/cluster/replication', []) + get('/cluster/backup', []);
  expect(inventory(text).read).toEqual(['corosync', 'replication', 'backups']);
});

it('reads the raw mounts of a container', () => {
  const config = {
    rootfs: 'local:101/vm-101-disk-0.raw',
    lxc: [['lxc.mount.entry', '/dev/ttyS0 dev/ttyS0 none bind']],
  };
  expect(inventory(get('/nodes/oak/lxc/101/config', config)).guests).toMatchObject([
    { id: 101, node: 'oak', isConfigRead: true, ties: [{ key: 'lxc.mount.entry' }] },
  ]);
});

it("does not compare the API's times with a wall clock, unless the replica is days old", () => {
  const state = (ageS: number) => {
    const job = {
      id: '100-0',
      type: 'local',
      target: 'oak',
      last_sync: Date.UTC(2026, 2, 2, 9) / 1000 - ageS,
    };
    const clock = 'root@elm:~# date\nMon Mar  2 09:00:00 EST 2026\n';
    const text = corosyncConf(['elm', 'oak']) + clock + get('/nodes/elm/replication', [job]);
    return inventory(text).guests[0]?.replicas[0]?.state;
  };
  expect([state(60), state(7200), state(200_000)]).toEqual([undefined, undefined, 'overdue']);
});

describe('a long line', () => {
  const ids = Array.from({ length: 300 }, (_, at) => 100 + at);
  const job = (list: string) =>
    inventory(
      `root@elm:~# qm list\n399 last running 512\nroot@elm:~# cat /etc/pve/jobs.cfg\nvzdump: a\n\tschedule 21:00\n\tvmid ${list}\n`,
    );

  it('is read in full if it is a list', () => expect(job(ids.join()).guests[0]?.backups).toEqual(['local']));

  it('is otherwise reported as cut off', () => {
    expect(job(ids.join(', ')).flaws).toMatchObject([{ kind: 'cutOff', topic: 'backups', line: 6 }]);
  });
});
