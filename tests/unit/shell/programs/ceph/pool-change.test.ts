import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';
import { sampleCluster } from './ceph-cluster.ts';

describe('pveceph pool set', () => {
  it('applies only the changed settings, size first', () => {
    const { run } = sampleCluster();
    const result = run('pve1', 'pveceph pool set vm-pool --min_size 1 --size 2 --pg_num 32');
    expect(result).toMatchObject({ exitCode: 0, stderr: '' });
    expect(result.stdout).toBe(`pool vm-pool: applying size = 2
pool vm-pool: applying min_size = 1
skipping 'pg_num', did not change
`);
    expect(run('pve2', 'ceph osd pool ls detail').stdout).toContain(
      "'vm-pool' replicated size 2 min_size 1 ",
    );
    expect(run('pve1', 'pvenode task list | cat').stdout).toMatch(/cephsetpool.*vm-pool.*OK/);
  });

  it('resets min_size to its default when size changes, as Ceph does', () => {
    const { run } = sampleCluster();
    run('pve1', 'ceph osd pool set vm-pool min_size 1');
    expect(run('pve1', 'ceph osd pool set vm-pool size 2').stderr).toBe('set pool 2 size to 2\n');
    expect(run('pve1', 'ceph osd pool ls detail').stdout).toContain('size 2 min_size 2 ');
    expect(run('pve1', 'ceph osd pool set vm-pool size 1')).toMatchObject({
      exitCode: 1,
      stderr: 'Error EPERM: configuring pool size as 1 is disabled by default.\n',
    });
  });

  it('reports a setting that the monitors reject, and applies the rest', () => {
    const { run } = sampleCluster();
    const refused = run('pve1', 'pveceph pool set vm-pool --min_size 5 --pg_autoscale_mode warn');
    expect(refused.exitCode).toBe(255);
    expect(refused.stdout).toBe(`pool vm-pool: applying min_size = 5
error with 'osd pool set': mon_cmd failed - pool min_size must be between 1 and size, which is set to 3
pool vm-pool: applying pg_autoscale_mode = warn
`);
    expect(refused.stderr).toBe('Could not set: min_size\n');
    expect(run('pve1', 'pveceph pool set vm --size 2').stderr).toBe(
      "error with 'osd pool get': mon_cmd failed - unrecognized pool 'vm'\n",
    );
  });
});

describe('pveceph pool destroy', () => {
  it('removes a pool, and its storage with --remove_storages', () => {
    const { run } = sampleCluster();
    run('pve1', 'pveceph pool create vms --add_storages');
    expect(run('pve2', 'pveceph pool destroy vms --remove_storages')).toMatchObject({
      exitCode: 0,
      stdout: "checking storage 'vms' for RBD images..\n",
      stderr: '',
    });
    expect(run('pve1', 'ceph osd pool ls').stdout).toBe('.mgr\nvm-pool\n');
    expect(run('pve1', 'cat /etc/pve/storage.cfg').stdout).not.toContain('rbd: vms');
    expect(run('pve1', 'ceph health').stdout).toBe('HEALTH_OK\n');
  });

  it('keeps a pool that has disks of guests, or that a file system needs', () => {
    const { run } = sampleCluster();
    run('pve1', 'pveceph pool create vms --add_storages');
    run('pve1', 'pvesm alloc vms 100 vm-100-disk-0 1G');
    const kept = run('pve1', 'pveceph pool destroy vms');
    expect(kept).toMatchObject({ exitCode: 255, stderr: "ceph pool 'vms' still in use by storage 'vms'\n" });
    run('pve1', 'pvesm free vms:vm-100-disk-0');
    expect(run('pve1', 'pveceph pool destroy vms').exitCode).toBe(0);
    run('pve1', 'pveceph mds create');
    run('pve1', 'pveceph fs create');
    expect(run('pve1', 'pveceph pool destroy cephfs_data').stderr).toBe(
      "error with 'osd pool delete': mon_cmd failed - pool 'cephfs_data' is in use by CephFS\n",
    );
  });
});

describe('pveceph fs destroy', () => {
  it('removes a CephFS once its storage is disabled and no metadata server runs', () => {
    const lab = openShell('trio-ceph');
    const pveceph = (line: string, host = 'PMX1') => lab.run(host, `pveceph ${line}`).text;
    const all = 'fs destroy cephfs --remove-storages 1 --remove-pools 1';
    expect(pveceph(all)).toContain("storage 'cephfs' is not disabled");
    lab.run('PMX1', 'pvesm set cephfs --disable 1');
    expect(pveceph('fs destroy cephfs')).toContain('all MDS daemons must be inactive/failed');
    for (const host of ['PMX1', 'PMX2', 'PMX3']) pveceph(`mds destroy ${host}`, host);
    lab.advance(60_000);
    expect(pveceph(all)).toBe("removing metadata pool 'cephfs_metadata'\nremoving data pool 'cephfs_data'\n");
    expect(lab.run('PMX2', 'pvesm status; pveceph pool ls').text).not.toContain('cephfs');
    expect(pveceph('fs destroy cephfs')).toBe("no such cephfs 'cephfs'\n");
  });
});

describe('pveceph pool get and purge', () => {
  it("show a pool's settings, and the services that prevent a purge", () => {
    const lab = openShell('trio-ceph');
    lab.run('PMX1', 'pveceph pool set vm_nvme --min_size 1');
    expect(lab.run('PMX2', 'pveceph pool get vm_nvme --output-format json').text).toContain('"min_size":1,');
    expect(lab.run('PMX2', 'pveceph purge').text).toContain('- remove active OSD on PMX2\n');
  });
});
