import { describe, expect, it } from 'vitest';
import { corosyncConf, importOrThrow } from './support.ts';

const run = (command: string, output = '') => `root@elm:~# ${command}\n${output}\n`;
const read = (text: string) => importOrThrow(`${corosyncConf(['elm', 'oak', 'ash'])}${text}`).inventory;

describe('storages', () => {
  it.each([
    ['zfspool: s1\n pool tank/vm\n nodes elm,oak', { kind: 'zfs', pool: 'tank', nodes: ['elm', 'oak'] }],
    ['nfs: s1\n server filer.lan', { kind: 'external', server: 'filer.lan' }],
    [
      'iscsi: san\n portal 10.9.0.1:3260\n\nlvm: s1\n base san:0.0.1.x\n shared 1',
      { kind: 'external', server: '10.9.0.1' },
    ],
    ['rbd: s1\n pool vms', { kind: 'ceph', pool: 'vms' }],
    ['rbd: s1\n monhost 10.0.0.1:6789;10.0.0.2', { kind: 'ceph', pool: 'rbd' }],
    ['cephfs: s1', { kind: 'ceph' }],
    ['lvmthin: s1', { kind: 'local' }],
  ])('lists %j without a guest on it', (section, storage) => {
    const { storages, pools } = read(`${section}\n content images`);
    expect(storages).toMatchObject([{ id: 's1', ...storage }]);
    expect(pools).toEqual([]);
  });

  it('reads where a storage is inactive or disabled', () => {
    const status = run('pvesm status', 'filer nfs inactive 0 0 0 0.00%');
    const config = run('qm config 100', 'scsi0: filer:100/vm-100-disk-0.raw');
    expect(read(status + config).storages).toMatchObject([{ kind: 'external', inactiveOn: ['elm'] }]);
    expect(read(`${config}nfs: filer\n disable`).storages).toMatchObject([{ isDisabled: true }]);
  });

  it('does not take a distributed storage for one server', () => {
    const text = `linstor: s1\n content images\n shared 1\n${run('qm config 100', 'scsi0: s1:pm-1_100')}`;
    expect(read(text).flaws).toMatchObject([{ guest: 100, text: 's1' }]);
  });

  it("prefers a pasted pool named local-zfs to the installer's", () => {
    const pool = run('zpool status', 'local-zfs ONLINE 0 0 0\n  sdb ONLINE 0 0 0');
    const { pools } = read(`${pool}local: 100-0\n target oak`);
    expect(pools.map(({ name }) => name)).toEqual(['local-zfs', 'local-zfs']);
  });
});

describe('replicas', () => {
  const CLOCK = run('date', 'Tue Mar  3 01:00:00 PM CET 2026');
  const job = (lines = 'schedule */5') =>
    run('cat /etc/pve/replication.cfg', `local: 100-0\n target oak\n source elm\n ${lines}`);
  const status = (columns: string) => run('pvesr status', `100-0 ${columns.replace(' ', ' local/oak ')}`);
  const replica = (text: string) => read(text).guests[0]?.replicas[0];

  it.each([
    ['Yes 2026-03-03_12:58:00 2026-03-03_13:03:00 2.5 0 OK', 'ok', 120],
    ['Yes 2026-03-03_12:54:00 pending 2.5 0 SYNCING', 'ok', 360],
    ['Yes 2026-03-03_11:00:00 pending 2.5 0 OK', 'overdue', 7200],
    ['Yes 2026-03-03_11:00:00 pending 3600 0 OK', 'ok', 7200],
    ['Yes 2026-03-03_11:00:00 2026-03-03_11:05:00 2.5 0 OK', 'ok', 300],
    ['Yes 2026-03-03_12:00:00 2026-03-03_13:20:00 2.5 3 no space left', 'failing', 3600],
    ['No 2026-03-03_12:00:00 - 2.5 0 OK', 'disabled', 3600],
    ['Yes - pending - 0 OK', 'neverRun', undefined],
    ['Yes yesterday', undefined, undefined],
  ])('judges %j as %s', (columns, state, ageS) => {
    const found = replica(CLOCK + job() + status(columns));
    expect([found?.job, found?.state, found?.ageS]).toEqual(['100-0', state, ageS]);
  });

  it('allows for the longest gap of the schedule, and for one that is not shown', () => {
    const row = CLOCK + status('Yes 2026-03-01_13:00:00 pending 2.5 0 OK');
    const states = [job('schedule mon..fri 22:00'), job('schedule 22:00'), ''].map(
      (text) => replica(text + row)?.state,
    );
    expect(states).toEqual(['ok', 'overdue', 'ok']);
  });

  it("uses the clock of the job's own node, and leaves the state unknown without one", () => {
    const row = job() + status('Yes 2026-03-03_12:58:00 pending 2.5 0 OK');
    const elsewhere = 'root@oak:~# date\nTue Mar  3 21:00:00 JST 2026';
    expect(replica(CLOCK + row + elsewhere)).toMatchObject({ state: 'ok', ageS: 120 });
    expect(replica(row)?.state).toBeUndefined();
  });

  it('counts pvesr status as read only for its own node', () => {
    const inventory = read(status('Yes - pending - 0 OK'));
    expect(inventory.read).not.toContain('replication');
    expect(inventory.nodes.map((node) => node.read)).toEqual([['replicationStatus'], [], []]);
  });

  it('leaves out a job that is being removed', () => {
    expect(read(`vm: 100\n${job('remove_job full')}`).guests[0]?.replicas).toEqual([]);
  });
});

describe('backups', () => {
  const GUESTS = 'service vm:100 (elm, started)\nservice vm:101 (oak, started)\n';
  const backups = (text: string) => read(GUESTS + text).guests.map((guest) => guest.backups);
  const jobs = (lines: string) =>
    run('cat /etc/pve/jobs.cfg', `vzdump: backup-1\n schedule 21:00\n storage vault\n ${lines}`);

  it.each([
    ['all 1', [['vault'], ['vault']]],
    ['all 1\n exclude 101', [['vault'], []]],
    ['all 1\n node oak', [[], ['vault']]],
    ['all 1\n enabled 0', [[], []]],
    ['vmid 101,102', [[], ['vault']]],
    ['all 1\n\npbs: vault\n nodes oak', [[], ['vault']]],
    ['all 1\n\npbs: vault\n disable', [[], []]],
    ['pool shop', [undefined, undefined]],
    ['vmid 100\n\nvzdump: backup-2\n schedule 22:00\n pool shop', [['vault'], undefined]],
  ])('applies a job with %j', (lines, expected) => {
    expect(backups(jobs(lines))).toEqual(expected);
  });

  it('distinguishes an empty jobs.cfg from a missing one', () => {
    expect(backups(run('cat /etc/pve/jobs.cfg'))).toEqual([[], []]);
    expect(backups('')).toEqual([undefined, undefined]);
  });

  it('reads vzdump.cron', () => {
    const cron = `PATH="/usr/sbin:/usr/bin"
0 2 * * 6 root vzdump 100 --quiet 1 --storage vault
#0 3 * * * root vzdump --all 1 --storage old
30 4 * * * root vzdump --all 1 --exclude 100 --mode snapshot`;
    expect(backups(run('cat /etc/pve/vzdump.cron', cron))).toEqual([['vault'], ['local']]);
  });

  it('lists the target as a storage', () => {
    const { storages } = read(`pbs: vault\n server 10.9.0.9\n content backup\n${jobs('all 1')}`);
    expect(storages).toMatchObject([{ id: 'vault', kind: 'external', server: '10.9.0.9' }]);
  });
});
