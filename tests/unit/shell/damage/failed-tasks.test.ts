/** A task fails at the step that fails on a real node, with its message, and cleans up. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';

const GUESTS = `PMX1# zpool create data sda; pvesm add zfspool thin --pool data --sparse 1
  PMX1# qm create 200 --scsi0 thin:32 --start
  PMX1# pct create 300 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs thin:2 --start
  @ advance 2m`;
const SMALL =
  'PMX1# zfs create -o quota=400M data/small; pvesm add dir small --path /data/small --content backup';
const FILL = '@ fill-pool PMX1 data';

test.each([
  ['0', 'Disk quota exceeded'],
  ['zstd', 'Broken pipe'],
])('a VM backup with compression %s ends when its target is full', (compress, reason) => {
  openShell('pair').play(
    GUESTS,
    SMALL,
    `PMX1# vzdump 200 --storage small --compress ${compress}
    => 16%
    !> 100%
    => Disk quota exceeded
    => Backup of VM 200 failed - vma_queue_write: write error - ${reason}
    PMX1# ls /data/small/dump; qm config 200
    !> .vma
    !> lock`,
  );
});

test.each(['snapshot', 'suspend', 'stop'])(
  'a container runs on after a %s backup that did not fit',
  (mode) => {
    openShell('pair').play(
      GUESTS,
      SMALL,
      `PMX1# vzdump 300 --storage small --compress zstd --mode ${mode}
    => cannot write block : Disk quota exceeded
    => .tar.dat' failed: exit code 70
    !> Total bytes
    PMX1# pct status 300; zfs list -t snapshot
    => running
    !> @vzdump`,
    );
  },
);

test('a full pool fails the snapshot of a container backup', () => {
  openShell('pair').play(
    GUESTS,
    FILL,
    `PMX1# vzdump 300
    => failed - zfs error: cannot create snapshots : out of space
    !> suspend`,
  );
});

test('a failed clone or move leaves no disks', () => {
  openShell('pair').play(
    GUESTS,
    `PMX1# zfs create -o quota=3G data/few; pvesm add zfspool few --pool data/few
    PMX1# qm create 201 --scsi0 thin:1 --scsi1 thin:8; qm clone 201 202 --storage few
    => clone failed: zfs error: cannot create 'data/few/vm-202-disk-1'
    PMX1# qm disk move 201 scsi1 few
    => storage migration failed: zfs error
    PMX1# zfs list
    !> few/vm-`,
  );
});

test.each(['qmrestore /var/lib/vz/dump/*.vma', 'qm clone 200'])(
  '%s ends when its target is full',
  (command) => {
    openShell('pair').play(
      GUESTS,
      `PMX1# zfs create -o quota=1G data/few; pvesm add zfspool few --pool data/few --sparse 1
    PMX1# qm stop 200; vzdump 200
    PMX1# ${command} 201 --storage few 2>&1 | sed 's/[.]00%/%/'
    => 40%
    !> 60%
    => No space left on device`,
    );
  },
);

test('a VM keeps its disk if it cannot become a template', () => {
  openShell('pair').play(
    GUESTS,
    `@ fault power-off PMX2
    @ advance 1m
    PMX1# qm stop 200; qm template 200; zfs list
    => Permission denied
    => data/vm-200-disk-0`,
  );
});

test('the cause of a failed start is in the task log, not in its status', () => {
  openShell('pair').play(`PMX1# qm create 200 --net0 virtio,bridge=vmbr9; qm start 200
    => bridge 'vmbr9' does not exist
    PMX1# cat /var/log/pve/tasks/index
    => start failed: QEMU exited with code 1
    !> vmbr9`);
});

test('the shell says that writes to a full data disk are not simulated', () => {
  openShell('pair').play(
    GUESTS,
    `PMX1# qm create 201 --scsi0 local:8 --scsi1 thin:8 --start; sleep 120
    !> data disk`,
    FILL,
    `PMX1# qm status 201
    => data disk scsi1, whose storage is full: not simulated`,
  );
});

test('a copy of the cluster database says what it lacks', () => {
  openShell('pair').play(`PMX1# cp -r /var/lib/pve-cluster /root/
    => config.db: included on a real host`);
});
