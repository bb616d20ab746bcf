/** Tests guest snapshots when the storage does not match the guest's config (`PVE::AbstractConfig`). */
import { describe, expect, it } from 'vitest';
import { pairWithVm } from '../pair-terminal.ts';

const NO_SNAPSHOT = 'zfs error: could not find any snapshots to destroy; check snapshot names.\n';

describe.each([
  ['qm', 100, 'vm-100-disk-0'],
  ['pct', 101, 'subvol-101-disk-0'],
])('%s', (tool, vmid, name) => {
  function withSnapshot() {
    const cluster = pairWithVm();
    cluster.addContainer();
    cluster.outputOf(`${tool} snapshot ${vmid} old`);
    return cluster;
  }

  it('stays locked when the ZFS snapshot to delete is gone, and --force removes the rest', () => {
    const { outputOf } = withSnapshot();
    expect(outputOf(`zfs destroy tank/${name}@old; ${tool} delsnapshot ${vmid} old`)).toBe(NO_SNAPSHOT);
    expect(outputOf(`${tool} start ${vmid}`)).toContain('is locked (snapshot-delete)');
    expect(outputOf(`grep snapstate /etc/pve/nodes/PMX1/*/${vmid}.conf`)).toBe('snapstate: delete\n');
    expect(outputOf(`${tool} unlock ${vmid}; ${tool} delsnapshot ${vmid} old --force; echo $?`)).toBe(
      `${NO_SNAPSHOT}0\n`,
    );
    expect(outputOf(`cat /etc/pve/nodes/PMX1/*/${vmid}.conf`)).not.toMatch(/old|lock/);
  });

  it('cannot roll back to a missing snapshot or clone a missing volume, and leaves no lock', () => {
    const { outputOf } = withSnapshot();
    expect(outputOf(`zfs destroy tank/${name}@old; ${tool} rollback ${vmid} old`)).toBe(
      `can't rollback, snapshot 'old' does not exist on 'vmdata:${name}'\n`,
    );
    outputOf(`zfs destroy tank/${name}`);
    for (const words of [`rollback ${vmid} old`, `clone ${vmid} 200`, `snapshot ${vmid} new`])
      expect(outputOf(`${tool} ${words}`)).toContain(
        `zfs error: cannot open 'tank/${name}': dataset does not exist`,
      );
    expect(outputOf(`${tool} config ${vmid}`)).not.toContain('lock');
  });
});

it('a container is not cloned from a snapshot that is gone', () => {
  const { outputOf, addContainer, datasets } = pairWithVm();
  addContainer();
  outputOf('pct snapshot 101 old; zfs destroy tank/subvol-101-disk-0@old');
  expect(outputOf('pct clone 101 200 --snapname old')).toContain("cannot open 'tank/subvol-101-disk-0@old'");
  expect(datasets('PMX1')).toHaveLength(2);
});

it('a rollback keeps a disk that was added later as unused', () => {
  const { outputOf } = pairWithVm();
  outputOf('qm snapshot 100 old; qm set 100 --scsi1 vmdata:1; qm rollback 100 old');
  expect(outputOf('qm config 100')).toContain('unused0: vmdata:vm-100-disk-1');
});

it('a half-deleted snapshot lists only its remaining disks, and cannot be rolled back to', () => {
  const { outputOf } = pairWithVm();
  outputOf('qm set 100 --scsi1 vmdata:1; qm snapshot 100 old; zfs hold keep tank/vm-100-disk-1@old');
  expect(outputOf('qm delsnapshot 100 old')).toContain('cannot destroy snapshot tank/vm-100-disk-1@old');
  expect(outputOf('qm config 100 --snapshot old').match(/^scsi\d/gm)).toEqual(['scsi1']);
  expect(outputOf('qm unlock 100; qm rollback 100 old')).toBe(
    'unable to rollback to incomplete snapshot (snapstate = delete)\n',
  );
});

it('a snapshot that was rolled back to is needed until the next replication', () => {
  const { outputOf } = pairWithVm();
  outputOf('qm snapshot 100 old; pvesr create-local-job 100-0 PMX2; pvesr run --id 100-0');
  expect(outputOf('qm rollback 100 old')).toMatch(
    /^WARN: removing replication snapshot 'vmdata:vm-100-disk-0@__replicate_/,
  );
  expect(outputOf('qm delsnapshot 100 old')).toBe(
    "snapshot 'old' needed by replication job '100-0' - run replication first\n",
  );
  expect(outputOf('pvesr run --id 100-0; qm delsnapshot 100 old')).toBe('');
});

it("/var/log/vzdump has the log of each guest's latest backup, also of a failed one", () => {
  const { outputOf, addContainer } = pairWithVm();
  addContainer();
  outputOf('vzdump 100 101; vzdump 100');
  expect(outputOf('ls /var/log/vzdump | cat')).toBe('lxc-101.log\nqemu-100.log\n');
  expect(outputOf('grep -c "Finished Backup" /var/log/vzdump/qemu-100.log')).toBe('1\n');
  outputOf('qm set 100 --lock snapshot; vzdump 100');
  expect(outputOf('tail -n 1 /var/log/vzdump/qemu-100.log')).toBe(
    'ERROR: Backup of VM 100 failed - VM is locked (snapshot)\n',
  );
});

it("a container's backup removes the snapshot that an interrupted one left", () => {
  const { outputOf, addContainer } = pairWithVm();
  addContainer();
  expect(outputOf('pct start 101; zfs snapshot tank/subvol-101-disk-0@vzdump; vzdump 101')).toContain(
    'INFO: found old vzdump snapshot (force removal)\nINFO: backup mode: snapshot\n',
  );
  expect(outputOf('zfs list -t snapshot')).toBe('no datasets available\n');
});
