/** Frequent incidents with guests, replication and disks: the symptom first, then the fix. */
import { describe, it } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { FILL, MIGRATE, REPLICATE, START, SYNC, SYNC_SUCCEEDS, VM } from './setup.ts';

describe('a refused migration', () => {
  it('works after ejecting the ISO, allowing local disks and replicating the snapshot', () => {
    openShell('pair').play(
      VM,
      `PMX1# qm set 100 --cdrom local:iso/debian-13.1.0-amd64-netinst.iso
      ${START}
      ${MIGRATE}
      => local cdrom image
      PMX1# qm set 100 --ide2 none,media=cdrom
      PMX1# qm migrate 100 PMX2 --online
      => without with-local-disks option
      PMX1# qm snapshot 100 before
      ${MIGRATE}
      => non-replicated snapshot exists
      ${REPLICATE}
      ${MIGRATE}
      => migration finished successfully`,
    );
  });

  it('stops when the target runs out of space', () => {
    openShell('pair').play(
      VM,
      FILL,
      `PMX2# zfs set quota=300M tank
      PMX1# qm migrate 100 PMX2
      => storage migration for 'vmdata:vm-100-disk-0' to storage 'vmdata' failed -
      ${START}
      ${MIGRATE}
      => block job (mirror) error
      !> 1.1 GiB of
      !> ready
      PMX2# zfs set quota=none tank
      ${MIGRATE}
      => migration finished successfully`,
    );
  });
});

describe('failing replication', () => {
  it.each(['PMX1', 'PMX2'])('has no common base after deleting the snapshots on %s', (node) => {
    openShell('pair').play(
      VM,
      REPLICATE,
      `${node}# zfs destroy tank/vm-100-disk-0@%
      ${SYNC}
      => No common base snapshot on volume(s) vmdata:vm-100-disk-0
      !> create snapshot
      PMX2# zfs destroy -r tank/vm-100-disk-0`,
      SYNC_SUCCEEDS,
    );
  });

  it('recovers when the target has space and its pool again', () => {
    openShell('pair').play(
      VM,
      REPLICATE,
      FILL,
      `PMX2# zfs set quota=300M tank
      ${SYNC}
      => end replication job with error
      PMX2# zfs set quota=none tank
      ${SYNC_SUCCEEDS}
      PMX2# zpool destroy tank; pvesm status
      => inactive
      ${SYNC}
      => could not activate storage 'vmdata'
      PMX2# pvesm set vmdata --nodes PMX1; pvesm status
      !> inactive
      PMX2# zpool create -f tank mirror nvme0n1 nvme1n1; pvesm set vmdata --delete nodes`,
      SYNC_SUCCEEDS,
    );
  });
});

describe('an HA resource in error', () => {
  it('starts again once its configuration is back with its disks', () => {
    openShell('pair-qdevice').play(
      VM,
      `PMX1# ha-manager add vm:100
      @ advance 2m
      @ fault power-off PMX1
      @ advance 6m
      PMX2# ha-manager status
      => vm:100 (PMX2, error)
      @ fault power-on PMX1
      PMX2# ha-manager set vm:100 --state disabled
      @ advance 3m
      PMX2# mv /etc/pve/nodes/PMX2/qemu-server/100.conf /etc/pve/nodes/PMX1/qemu-server/
      @ advance 30s
      PMX2# ha-manager set vm:100 --state started
      @ advance 3m
      PMX1# ha-manager status; qm status 100
      => vm:100 (PMX1, started)
      => status: running`,
    );
  });
});

describe('a stuck VM', () => {
  it('loses the lock of an interrupted backup at the next boot', () => {
    openShell('pair').play(
      VM,
      FILL,
      `PMX1# vzdump 100 &
      @ advance 2s
      @ fault power-off PMX1
      @ fault power-on PMX1
      @ advance 3m
      PMX1# journalctl -b -u pve-guests
      => removed left over backup lock from '100'!
      PMX1# pvenode task list --source active
      !> vzdump
      PMX1# qm start 100; qm status 100
      => status: running
      PMX1# qm set 100 --lock backup; qm stop 100
      => VM is locked (backup)`,
    );
  });

  it('cannot be stopped during a shutdown unless that is overruled', () => {
    openShell('pair').play(
      'PMX1# qm create 100 --acpi 0',
      START,
      `PMX1# qm shutdown 100 &
      PMX1# qm stop 100
      => can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
      PMX1# qm stop 100 --overrule-shutdown; qm status 100
      => status: stopped`,
    );
  });

  it.each([
    'kill -9 $(cat /var/run/qemu-server/100.pid)',
    "kill $(qm list | awk '$1 == 100 {print $NF}')",
    'pkill kvm',
  ])('ends with `%s`', (line) => {
    openShell('pair').play(`PMX1# qm create 100; qm start 100; ps aux
      => /usr/bin/kvm -id 100
      PMX1# ${line}; qm status 100; cat /run/qemu-server/100.pid
      => status: stopped
      => No such file`);
  });
});

describe('a degraded pool', () => {
  it('is healthy after finding, testing and replacing the disk', () => {
    const simulation = openShell('pair').play('PMX1# zpool create tank mirror sda sdb').simulation;
    simulation.apply({
      kind: 'hardware.fault',
      fault: { kind: 'disk-errors', host: 'PMX1', disk: 'sdb', readPercent: 100, writePercent: 100 },
    });
    openShell(simulation).play(`PMX1# dd if=/dev/urandom of=/tank/data bs=1M count=64; zpool scrub -w tank
      @ advance 1m
      PMX1# zpool status; smartctl -i /dev/sdb
      => DEGRADED
      => SSD960-102
      PMX1# smartctl -t short /dev/sda; smartctl -t long /dev/sdb
      => Testing has begun.
      @ advance 3m
      PMX1# smartctl -l selftest /dev/sda; smartctl -t short /dev/sdb
      => Completed without error
      => Can't start self-test
      @ advance 40m
      PMX1# smartctl -a /dev/sdb
      => Extended offline    Completed: read failure
      PMX1# zpool replace -w tank sdb sdc; zpool status -x
      => all pools are healthy`);
  });
});
