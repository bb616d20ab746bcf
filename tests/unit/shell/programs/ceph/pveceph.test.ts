/** Tests building a Ceph cluster with `pveceph`, including its error messages. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';
import { sampleCluster, sampleSpec } from './ceph-cluster.ts';

const NODES = ['pve1', 'pve2', 'pve3'];

const POOL = `pool vm-pool: applying size = 3
pool vm-pool: applying application = rbd
pool vm-pool: applying min_size = 2
pool vm-pool: applying pg_autoscale_mode = warn
pool vm-pool: applying pg_num = 128
`;

const USAGE = `USAGE: pveceph <COMMAND> [ARGS] [OPTIONS]

       pveceph fs create [OPTIONS]
       pveceph fs destroy <name> [OPTIONS]

       pveceph mds create [OPTIONS]
       pveceph mds destroy <name>

       pveceph mgr create [OPTIONS]
       pveceph mgr destroy <id>

       pveceph mon create [OPTIONS]
       pveceph mon destroy <monid>

       pveceph osd create <dev> [OPTIONS]
       pveceph osd destroy <osdid> [OPTIONS]
       pveceph osd details <osdid> [OPTIONS] [FORMAT_OPTIONS]

       pveceph pool create <name> [OPTIONS]
       pveceph pool destroy <name> [OPTIONS]
       pveceph pool get <name> [OPTIONS] [FORMAT_OPTIONS]
       pveceph pool ls [FORMAT_OPTIONS]
       pveceph pool set <name> [OPTIONS]

       pveceph init [OPTIONS]
       pveceph start [OPTIONS]
       pveceph stop [OPTIONS]

       pveceph install [OPTIONS]
       pveceph purge [OPTIONS]
       pveceph status

       pveceph help [<extra-args>] [OPTIONS]
`;

describe('pveceph', () => {
  it('builds a healthy cluster from nothing', () => {
    const { run, advance } = openShell(sampleSpec);
    expect(run('pve1', 'pveceph init --network 10.10.10.0/24')).toMatchObject({
      exitCode: 0,
      stdout: '',
      stderr: '',
    });
    expect(run('pve1', 'pveceph mon create').stdout).toContain('created the first monitor');
    advance(10_000);
    expect(run('pve1', 'ceph health').stdout).toBe('HEALTH_WARN OSD count 0 < osd_pool_default_size 3\n');
    for (const host of NODES.slice(1)) expect(run(host, 'pveceph mon create').exitCode).toBe(0);
    for (const host of NODES) expect(run(host, 'pveceph osd create /dev/sdb').exitCode).toBe(0);
    expect(run('pve1', 'pveceph pool create vm-pool').stdout).toBe(POOL);
    advance(10_000);
    const { stdout } = run('pve2', 'pveceph status');
    expect(stdout).toBe(run('pve1', 'ceph -s').stdout);
    expect(stdout).toContain('health: HEALTH_OK');
    expect(stdout).toContain('129 active+clean');
    expect(run('pve3', 'grep mon_host /etc/pve/ceph.conf').stdout).toBe(
      '\tmon_host = 10.10.10.11 10.10.10.12 10.10.10.13\n',
    );
  });

  it('creates pools and a CephFS and adds them as storages', () => {
    const { run, advance } = sampleCluster();
    expect(run('pve1', 'pveceph pool create vms --add_storages').exitCode).toBe(0);
    expect(run('pve1', 'pveceph fs create --add-storage').stderr).toBe(
      'no running Metadata Server (MDS) found!\n',
    );
    for (const host of NODES) expect(run(host, 'pveceph mds create').exitCode).toBe(0);
    expect(run('pve1', 'pveceph fs create --add-storage').stdout).toContain(
      "Successfully create CephFS 'cephfs'\nAdding 'cephfs' to storage configuration...\n",
    );
    advance(10_000);
    expect(run('pve2', 'tail -n 11 /etc/pve/storage.cfg').stdout).toBe(`
rbd: vms
\tcontent rootdir,images
\tkrbd 0
\tpool vms

cephfs: cephfs
\tpath /mnt/pve/cephfs
\tcontent backup,iso,vztmpl
\tfs-name cephfs

`);
    expect(run('pve3', 'pvesm status').stdout).toMatch(/^cephfs +cephfs +active[\s\S]*^vms +rbd +active/m);
  });

  it('lists pools with their optimal number of placement groups', () => {
    const { run } = sampleCluster();
    run('pve1', 'pveceph pool create vm-pool --pg_num 64');
    const { stdout } = run('pve2', 'pveceph pool ls | cat');
    const cells = stdout.split('\n').map((line) =>
      line
        .split('│')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
    expect(cells[1]).toEqual([
      'Name',
      'Size',
      'Min Size',
      'PG Num',
      'min. PG Num',
      'Optimal PG Num',
      'PG Autoscale Mode',
      'PG Autoscale Target Size',
      'PG Autoscale Target Ratio',
      'Crush Rule Name',
      '%-Used',
      'Used',
    ]);
    expect(cells.find(([name]) => name === 'vm-pool')?.filter((cell) => cell !== '')).toEqual([
      'vm-pool',
      '3',
      '2',
      '64',
      '32',
      'warn',
      'replicated_rule',
      expect.stringMatching(/^0\.00\d+$/),
      '11.70 GiB',
    ]);
  });

  it('starts with one active manager, and adds further ones as standbys', () => {
    const { run, advance } = openShell(sampleSpec);
    run('pve1', 'pveceph init --network 10.10.10.0/24');
    for (const host of NODES) {
      expect(run(host, 'pveceph mon create').exitCode).toBe(0);
      advance(10_000);
    }
    expect(run('pve2', 'ceph -s').stdout).toMatch(/mgr: pve1\(active, since \d+s\)\n/);
    expect(
      run('pve2', 'pveceph mgr create').stdout,
    ).toBe(`creating manager directory '/var/lib/ceph/mgr/ceph-pve2'
creating keys for 'mgr.pve2'
setting owner for directory
enabling service 'ceph-mgr@pve2.service'
starting service 'ceph-mgr@pve2.service'
`);
    expect(run('pve2', 'ceph -s').stdout).toContain('standbys: pve2\n');
    expect(run('pve2', 'pveceph mgr create').stderr).toBe(
      "ceph manager directory '/var/lib/ceph/mgr/ceph-pve2' already exists\n",
    );
  });

  it('reports the file system offline when the last metadata server fails', () => {
    const { run, fault, advance } = sampleCluster();
    run('pve3', 'pveceph mds create');
    expect(run('pve1', 'pveceph fs create --name files').exitCode).toBe(0);
    expect(run('pve1', 'pveceph fs create').stderr).toBe('no standby Metadata Server (MDS) found!\n');
    fault({ kind: 'power-off', host: 'pve3' });
    advance(40_000);
    expect(run('pve1', 'ceph health detail').stdout).toMatch(
      /^HEALTH_ERR 1 filesystem is degraded; 1 filesystem is offline;[\s\S]*^\[ERR\] MDS_ALL_DOWN: 1 filesystem is offline\n {4}fs files is offline/m,
    );
    expect(run('pve1', 'ceph -s').stdout).toMatch(
      /mds: 0\/1 daemons up\n[\s\S]*volumes: 0\/1 healthy, 1 failed\n/,
    );
  });

  it.each([
    ['osd create /dev/sdc', 'got timeout', 5],
    ['pool create vms', 'got timeout', 5],
    ['fs create', 'got timeout', 5],
    ['pool ls', 'got timeout', 5],
    ['mds create', 'got timeout', 60],
    ['mon create', 'Could not connect to ceph cluster despite configured monitors', 5],
  ])('times out in %s when the monitors are unreachable', (command, reason, seconds) => {
    const { run, fault, advance } = openShell('trio-ceph');
    // Cut the nodes' second network. Corosync has another link, but the monitors do not.
    fault({ kind: 'switch-off', switch: 'corosync1' });
    advance(30_000);
    expect(run('PMX1', `pveceph ${command}`)).toMatchObject({
      exitCode: 255,
      stderr: `${reason}\n`,
      tookMs: seconds * 1000,
    });
  });

  it('moves data to a new disk without reporting it as degraded', () => {
    const { run, advance } = sampleCluster();
    run('pve1', 'pveceph osd create /dev/sdc');
    advance(1000);
    const { stdout } = run('pve1', 'ceph -s');
    expect(stdout).toMatch(/HEALTH_OK[\s\S]*\/3063 objects misplaced[\s\S]*active\+remapped\+backfilling/);
    advance(120_000);
    expect(run('pve1', 'ceph -s').stdout).toContain('pgs:     33 active+clean');
  });

  it.each([
    ['mon create', "monitor 'pve1' already exists"],
    ['osd create /dev/sdb', "device '/dev/sdb' is already in use"],
    ['osd create /dev/sdz', "unable to get device info for '/dev/sdz'"],
  ])('refuses %s', (command, reason) => {
    expect(sampleCluster().run('pve1', `pveceph ${command}`)).toMatchObject({
      exitCode: 255,
      stderr: `${reason}\n`,
    });
  });

  it('never shares a disk between an OSD and a ZFS pool', () => {
    const { run } = sampleCluster();
    expect(run('pve1', 'zpool create tank /dev/sdb')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('/dev/sdb is in use'),
    });
    expect(run('pve1', 'zpool create tank /dev/sdc').exitCode).toBe(0);
    expect(run('pve1', 'pveceph osd create /dev/sdc').stderr).toBe("device '/dev/sdc' is already in use\n");
  });

  it('reports that Ceph is not installed or not initialised', () => {
    expect(openShell('trio').run('PMX1', 'pveceph status').stderr).toBe(
      'binary not installed: /usr/bin/ceph-mon\n',
    );
    expect(openShell(sampleSpec).run('pve1', 'pveceph status').stderr).toBe(
      "pveceph configuration not initialized - missing '/etc/pve/ceph.conf', missing '/etc/pve/ceph'\n",
    );
  });

  it('does not wait for monitors for longer than 15 seconds', () => {
    const { run, fault, advance } = sampleCluster();
    for (const host of NODES.slice(1)) fault({ kind: 'power-off', host });
    advance(10_000);
    const { stderr, tookMs } = run('pve1', 'pveceph status');
    expect([stderr, tookMs]).toEqual(["command 'ceph -s' failed: got timeout\n", 15_000]);
  });

  it('lists its commands', () => {
    expect(sampleCluster().run('pve1', 'pveceph help').stdout.replace(/ +$/gm, '')).toBe(USAGE);
  });
});
