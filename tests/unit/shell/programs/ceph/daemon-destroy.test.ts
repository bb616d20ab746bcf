import { describe, expect, it } from 'vitest';
import { sampleCluster } from './ceph-cluster.ts';

describe('pveceph mon destroy', () => {
  it('keeps the other monitors quorate, and does not remove the last one', () => {
    const { run, advance } = sampleCluster();
    expect(run('pve1', 'pveceph mon destroy pve3').stderr).toBe(
      "monitor filesystem '/var/lib/ceph/mon/ceph-pve3' does not exist on this node\n",
    );
    expect(run('pve1', 'pveceph mon destroy pve9').stderr).toBe("no such monitor id 'pve9'\n");
    expect(run('pve3', 'pveceph mon destroy pve3')).toMatchObject({ exitCode: 0, stdout: '', stderr: '' });
    advance(10_000);
    expect(run('pve3', 'ceph -s').stdout).toContain('mon: 2 daemons, quorum pve1,pve2 (age 10s)');
    expect(run('pve1', 'ceph health').stdout).toBe('HEALTH_OK\n');
    expect(run('pve1', 'grep mon_host /etc/pve/ceph.conf').stdout).toBe(
      '\tmon_host = 10.10.10.11 10.10.10.12\n',
    );
    run('pve2', 'pveceph mon destroy pve2');
    advance(10_000);
    expect(run('pve1', 'pveceph mon destroy pve1').stderr).toBe("can't remove last monitor\n");
    expect(run('pve3', 'pveceph mon create').exitCode).toBe(0);
  });
});

describe('pveceph mgr destroy', () => {
  it('lets a standby take over, and warns without any', () => {
    const { run } = sampleCluster();
    expect(run('pve1', 'pveceph mgr destroy pve1').stdout).toBe(`disabling service 'ceph-mgr@pve1.service'
stopping service 'ceph-mgr@pve1.service'
removing manager directory '/var/lib/ceph/mgr/ceph-pve1'
removing authkeys for mgr.pve1
`);
    expect(run('pve1', 'ceph -s').stdout).toMatch(/mgr: pve2\(active, since \d+s\), standbys: pve3\n/);
    expect(run('pve1', 'pveceph mgr destroy pve1').stderr).toBe(
      "ceph manager directory '/var/lib/ceph/mgr/ceph-pve1' not found\n",
    );
    for (const host of ['pve2', 'pve3']) run(host, `pveceph mgr destroy ${host}`);
    expect(run('pve1', 'ceph health').stdout).toBe('HEALTH_WARN no active mgr\n');
    run('pve3', 'pveceph mgr create');
    expect(run('pve1', 'ceph health').stdout).toBe('HEALTH_OK\n');
  });
});

describe('pveceph mds destroy', () => {
  it('takes a file system offline with its last server', () => {
    const { run } = sampleCluster();
    run('pve1', 'pveceph mds create');
    run('pve1', 'pveceph fs create');
    expect(run('pve1', 'pveceph mds destroy pve1').stdout).toBe(`disabling service 'ceph-mds@pve1.service'
stopping service 'ceph-mds@pve1.service'
removing ceph-mds directory '/var/lib/ceph/mds/ceph-pve1'
removing ceph auth for 'mds.pve1'
`);
    expect(run('pve1', 'ceph health').stdout).toContain('1 filesystem is offline');
  });
});
