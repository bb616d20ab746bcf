/** Tests which topics of a paste count as completely read, and which input problems are reported. */
import { describe, expect, it } from 'vitest';
import { inventorySchema } from '#my-cluster/inventory.ts';
import { conformToSchema } from '#my-cluster/resolve/conform.ts';
import { corosyncConf, importOrThrow } from './support.ts';

const PAIR = corosyncConf(['elm', 'oak']);
const POOL = `  pool: tank
 state: ONLINE
config:
\tNAME STATE READ WRITE CKSUM
\ttank ONLINE 0 0 0
\t  mirror-0 ONLINE 0 0 0
\t    sda ONLINE 0 0 0
\t    sdb ONLINE 0 0 0
errors: No known data errors
`;

const run = (command: string, output = '', host = 'elm') => `root@${host}:~# ${command}\n${output}\n`;
const inventory = (text: string) => importOrThrow(PAIR + text).inventory;
const onNodes = (text: string) => inventory(text).nodes.map(({ read }) => read);

describe('an empty output', () => {
  it.each([
    ['cat /etc/pve/replication.cfg', '', 'replication'],
    ['sudo cat /etc/pve/ha/resources.cfg 2>/dev/null', '', 'haResources'],
    [
      'cat /etc/pve/ha/resources.cfg',
      'cat: /etc/pve/ha/resources.cfg: No such file or directory',
      'haResources',
    ],
    ['cat /etc/pve/jobs.cfg', '\n==== info about disks ====', 'backups'],
  ])('of %s counts as read', (command, output, topic) => {
    expect(inventory(run(command, output))).toMatchObject({ read: ['corosync', topic], flaws: undefined });
  });

  it.each(['no pools available', '-bash: zpool: command not found', 'The ZFS modules are not loaded.'])(
    'of zpool shows a node without pools: %s',
    (output) => expect(onNodes(run('zpool status', output))).toEqual([['pools', 'poolUsage'], []]),
  );

  it('counts the guests as read only with both qm list and pct list', () => {
    expect(onNodes(run('qm list') + run('pct list') + run('qm list', '', 'oak'))).toEqual([['guests'], []]);
  });

  it('does not count for commands that were only listed or typed ahead', () => {
    expect(onNodes('root@elm:~# zpool status\npvesr status\nzpool list -v\n')).toEqual([[], []]);
  });

  it('counts the HA rules as read only for the file that the version uses', () => {
    const old = run('pveversion', 'pve-manager/8.4.1/abc (running kernel: 6.8.12-9-pve)');
    expect(inventory(old + run('cat /etc/pve/ha/rules.cfg')).read).not.toContain('haRules');
    expect(inventory(old + run('cat /etc/pve/ha/groups.cfg')).read).toContain('haRules');
    expect(inventory(run('cat /etc/pve/ha/groups.cfg')).read).not.toContain('haRules');
  });
});

describe('the pools of a node', () => {
  it.each(['zpool status tank', 'zpool status -x', 'zpool status | head -20'])(
    'do not count as read with the partial output of %s',
    (command) => {
      expect(onNodes(run(command, POOL))).toEqual([[], []]);
    },
  );

  it('belong to the node that ssh went to', () => {
    expect(onNodes(run("ssh root@oak 'zpool status -v'", POOL))).toEqual([[], ['pools']]);
    expect(onNodes(run('ssh -o BatchMode=yes 10.0.0.2 zpool status', POOL))).toEqual([[], ['pools']]);
    expect(onNodes(run('ssh 192.0.2.7 zpool status', POOL))).toEqual([[], []]);
  });

  it('are assigned to an assumed node if the paste has no prompt', () => {
    expect(inventory(POOL).pools).toMatchObject([{ node: 'elm', isNodeAssumed: true }]);
  });

  it.each([
    ['failed', 'Permission denied the ZFS utilities must be run as root.'],
    ['unclear', `${POOL}something new`],
    ['unclear', POOL.replace('sda ONLINE', 'sda SLEEPING')],
    ['cutOff', POOL.split('\t    sdb')[0]?.replace('mirror-0', 'sdc')],
  ])('are reported with the input problem %s', (kind, output) => {
    const { flaws, nodes } = inventory(run('zpool status', output));
    expect([flaws, nodes[0]?.read]).toMatchObject([[{ kind, topic: 'pools', node: 'elm' }], []]);
  });

  it('are taken from the latest output on the same node', () => {
    const [failed, whole] = [run('zpool status', '^C'), run('zpool status', POOL)];
    expect(inventory(failed + whole).flaws).toBeUndefined();
    expect(onNodes(whole + failed)).toEqual([[], []]);
    expect(onNodes(failed + run('zpool status', POOL, 'oak'))).toEqual([[], ['pools']]);
  });
});

describe('corosync.conf', () => {
  const withOption = (option: string) =>
    importOrThrow(PAIR.replace('provider:', `${option}\nprovider:`)).inventory;

  it.each([
    PAIR.split('quorum {')[0] ?? '',
    PAIR.slice(0, -3),
    PAIR.replace('node {', '...\nnode {'),
    PAIR.replace('provider: corosync_votequorum', '…'),
  ])('is not read from an excerpt', (text) => expect(importOrThrow(text).inventory.read).toEqual([]));

  it.each(['last_man_standing: 0', 'two_node: 1\nwait_for_all: 1'])('is read with %j', (option) => {
    expect(withOption(option).read).toEqual(['corosync']);
  });

  it('may be missing on a standalone node', () => {
    const missing = run(
      'cat /etc/pve/corosync.conf',
      'cat: /etc/pve/corosync.conf: No such file or directory',
    );
    const text = missing + run('zpool status', POOL);
    expect(importOrThrow(text).inventory).toMatchObject({ read: ['corosync'], hasQdevice: false });
    expect(importOrThrow(text + run('zpool status', POOL, 'oak')).inventory.read).toEqual([]);
  });
});

it('takes the date from the newest clock reading in the paste', () => {
  const status = 'Quorum information\nDate: Mon Mar  2 23:59:58 2026\n';
  expect(inventory(status).date).toBe('2026-03-02');
  expect(inventory(status + run('date', 'Tue Mar  3 12:00:01 AM CET 2026')).date).toBe('2026-03-03');
});

it.each([
  ['free -m', '65536 30000 1000 50 40000 49152'],
  ['free', '67108864 1 1 1 1 50331648'],
  ['free -h', '64Gi 30Gi 1,0Gi 50Mi 40Gi 48Gi'],
])('reads the RAM from %s', (command, row) => {
  const { nodes } = inventory(run(command, `total used free shared buff/cache available\nMem: ${row}`));
  expect(nodes[0]).toMatchObject({ memoryMib: 65536, usedMemoryMib: 16384, read: ['memory'] });
});

it('drops values that do not fit the schema, and reports that', () => {
  const whole = inventory(POOL);
  const pools = whole.pools.map((pool) => ({ ...pool, name: 'a b' }));
  const result = conformToSchema({ ...whole, tokenMs: 1, pools });
  expect(inventorySchema.safeParse(result).success).toBe(true);
  expect([result.tokenMs, result.pools, result.flaws?.length]).toEqual([undefined, [], 1]);
});
