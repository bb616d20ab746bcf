import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const CONF = '/etc/pve/qemu-server/100.conf';

/** Creates a cluster with a VM whose disk is on a local ZFS pool. */
function withVm() {
  const cluster = openShell('pair');
  for (const line of [
    'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
    "printf 'zfspool: vmdata\\n\\tpool tank\\n\\tsparse 1\\n\\n' >> /etc/pve/storage.cfg",
    'zfs create -s -V 32G tank/vm-100-disk-0',
    `printf 'memory: 1024\\nname: web\\nscsi0: vmdata:vm-100-disk-0,size=32G\\n' > ${CONF}`,
  ])
    expect(cluster.run('PMX1', line).stderr).toBe('');
  const outputOf = (line: string) => {
    const { stdout, stderr } = cluster.run('PMX1', line);
    return stdout + stderr;
  };
  return { ...cluster, all: outputOf, diskSnapshots: () => outputOf('zfs list -Ht snapshot -o name') };
}

describe('guest snapshots', () => {
  it('capture the disks and the configuration', () => {
    const { all: outputOf, diskSnapshots } = withVm();
    expect(outputOf("qm snapshot 100 before --description 'Before the update'")).toBe(
      "snapshotting 'drive-scsi0' (vmdata:vm-100-disk-0)\n",
    );
    expect(diskSnapshots()).toBe('tank/vm-100-disk-0@before\n');
    outputOf('qm set 100 --memory 4096');
    expect(outputOf('qm config 100 --snapshot before')).toContain('memory: 1024\n');
    expect(outputOf('qm rollback 100 before')).toBe('');
    expect(outputOf('qm config 100')).toBe(
      'memory: 1024\nname: web\nparent: before\nscsi0: vmdata:vm-100-disk-0,size=32G\n',
    );
  });

  it('are listed as a tree that ends with the current state', () => {
    const { all: outputOf } = withVm();
    outputOf("qm snapshot 100 first --description 'Before the update'; sleep 2; qm snapshot 100 second");
    const [first, second, now] = outputOf('qm listsnapshot 100').split('\n');
    expect(first).toMatch(/^`-> first {23}\d{4}-\d\d-\d\d \d\d:\d\d:\d\d {5}Before the update$/);
    expect(second).toMatch(/^ `-> second {21}\d{4}-\d\d-\d\d \d\d:\d\d:\d\d {5}no-description$/);
    expect(now).toBe(`  \`-> current${' '.repeat(43)}You are here!`);
  });

  it('are deleted together with their disk snapshots', () => {
    const { all: outputOf, diskSnapshots } = withVm();
    outputOf('qm snapshot 100 aa; qm snapshot 100 bb; qm delsnapshot 100 aa');
    expect(diskSnapshots()).toBe('tank/vm-100-disk-0@bb\n');
    expect(outputOf(`cat ${CONF}`)).not.toContain('parent: aa');
    expect(outputOf('qm delsnapshot 100 aa')).toBe("snapshot 'aa' does not exist\n");
  });

  it('allow a rollback only to the latest one, removing newer replication snapshots', () => {
    const { all: outputOf, diskSnapshots } = withVm();
    outputOf('qm snapshot 100 aa; qm snapshot 100 bb');
    expect(outputOf('qm rollback 100 aa')).toBe(
      "can't rollback, 'aa' is not most recent snapshot on 'vmdata:vm-100-disk-0'\n",
    );
    outputOf('pvesr create-local-job 100-0 PMX2');
    outputOf('zfs snapshot tank/vm-100-disk-0@__replicate_100-0_1__');
    expect(outputOf('qm rollback 100 bb')).toBe(
      "WARN: removing replication snapshot 'vmdata:vm-100-disk-0@__replicate_100-0_1__'\n" +
        "WARN: you shouldn't remove 'bb' before running the next replication!\n",
    );
    expect(diskSnapshots()).toBe('tank/vm-100-disk-0@aa\ntank/vm-100-disk-0@bb\n');
  });

  it('leave nothing behind when a disk cannot be snapshotted', () => {
    const { all: outputOf, diskSnapshots } = withVm();
    outputOf(`printf 'scsi1: vmdata:vm-100-disk-1\\n' >> ${CONF}`);
    expect(outputOf('qm snapshot 100 aa')).toBe(
      "snapshot create failed: starting cleanup\nzfs error: cannot open 'tank/vm-100-disk-1': dataset does not exist\n",
    );
    expect(diskSnapshots()).toBe('');
    expect(outputOf('qm listsnapshot 100')).not.toContain('-> aa ');
  });

  it('stop a running VM on rollback, and start it again with --start', () => {
    const { all: outputOf } = withVm();
    outputOf('qm start 100; qm snapshot 100 aa; qm rollback 100 aa');
    expect(outputOf('qm status 100')).toBe('status: stopped\n');
    outputOf('qm rollback 100 aa --start 1');
    expect(outputOf('qm status 100')).toBe('status: running\n');
  });
});
