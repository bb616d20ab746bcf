/** A target's refusal is logged when it happens, above a last line that says only that a command failed. */
import { describe, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

const SOURCE = `PMX1# zpool create fast nvme0n1; pvesm add zfspool guests --pool fast --sparse 1
  PMX1# qm create 300 --memory 512 --scsi0 guests:8 --net0 virtio,bridge=vmbr0 --start
  @ advance 5m`;
const BOTH = `PMX2# zpool create fast nvme0n1\n${SOURCE}`;
const LIVE = 'PMX1# qm migrate 300 PMX2 --online --with-local-disks';
const CONTAINER = `PMX1# pveam update; pveam download local $(pveam available | grep -o 'debian-13-standard.*' | head -1)
  PMX1# pct create 301 $(pveam list local | grep -o '^local:[^ ]*' | head -1) --rootfs guests:4 --net0 name=eth0,bridge=vmbr0 --start
  @ advance 1m`;
const NO_BRIDGE = "PMX2# sed -i 's/vmbr0/vmbr5/' /etc/network/interfaces; ifreload -a";
const PROGRESS = 'M   fast/';

describe('replication', () => {
  it('is refused at the first record if the origin is missing', () => {
    openShell('pair').play(
      BOTH,
      `PMX1# qm stop 300; qm template 300; qm clone 300 310; qm start 310
      @ advance 30m
      PMX1# pvesr create-local-job 310-0 PMX2 --rate 5; pvesr run --id 310-0 --verbose
      => cannot receive: local origin for clone
      !> zfs error
      => command 'zfs recv -F -x encryption -- fast/vm-310-disk-0' failed: exit code 1
      !> ${PROGRESS}
      @ advance 10m
      PMX1# journalctl -u pvescheduler
      => 310-0: got unexpected replication job error - command 'set -o pipefail
      !> local origin`,
    );
  });

  it('sends until the target is full', () => {
    openShell('pair').play(
      BOTH,
      `PMX2# zfs set quota=700M fast
      PMX1# pvesr create-local-job 300-0 PMX2; pvesr run --id 300-0 --verbose
      => ${PROGRESS}
      !> G   fast/
      => quota exceeded
      => cannot send 'fast/vm-300-disk-0': I/O error
      !> zfs error`,
    );
  });

  it('sends everything if space is freed in time', () => {
    openShell('pair').play(
      BOTH,
      `PMX2# zfs set quota=700M fast
      PMX1# pvesr create-local-job 300-0 PMX2 --rate 100; pvesr run --id 300-0 &
      @ advance 3s
      PMX2# zfs set quota=none fast
      @ advance 30s
      PMX1# cat /var/log/pve/replicate/300-0
      => G   fast/
      => successfully imported`,
    );
  });

  it('leaves a volume of the same name alone', () => {
    openShell('pair').play(
      BOTH,
      `PMX2# zfs create -V 1G fast/vm-300-disk-0
      PMX1# pvesr create-local-job 300-0 PMX2; pvesr run --id 300-0 --verbose
      => end replication job with error
      !> ${PROGRESS}
      PMX2# zfs get -H -o value volsize fast/vm-300-disk-0
      => 1G`,
    );
  });
});

describe('offline migration', () => {
  it.each([
    ['secure', " cannot open 'fast'", "failed - command 'set -o pipefail"],
    ['insecure', "[PMX2] cannot open 'fast'", 'failed - failed to run insecure migration: command'],
  ])('over a %s connection fails at once without the pool', (type, cause, error) => {
    openShell('pair').play(
      SOURCE,
      `PMX1# qm stop 300; qm migrate 300 PMX2 --migration_type ${type}
      => ${cause}
      => ${error}
      !> ${PROGRESS}
      !> zfs error`,
    );
  });

  it('names a disabled storage before it starts a task', () => {
    openShell('pair').play(
      BOTH,
      `PMX1# qm stop 300; pvesm set guests --disable 1; qm migrate 300 PMX2
      => storage 'guests' is disabled
      PMX1# cat /var/log/pve/tasks/index
      !> qmigrate`,
    );
  });

  it('reports a full directory in the words of dd', () => {
    openShell('pair').play(
      BOTH,
      `PMX1# pvesm add dir files --path /srv/files --content images; qm create 302 --scsi0 files:8 --start
      @ advance 5m
      PMX2# dd if=/dev/urandom of=/root/big bs=1M count=26500
      PMX1# qm stop 302; qm migrate 302 PMX2
      => dd: error writing '/srv/files/images/302/vm-302-disk-0.raw'
      => failed - command 'set -o pipefail
      !> GiB) copied`,
    );
  });
});

describe('live migration', () => {
  it.each([
    ['PMX2# zpool destroy fast', "could not activate storage 'guests'"],
    [
      'PMX2# zfs set quota=1G fast; pvesm set guests --sparse 0',
      "zfs error: cannot create 'fast/vm-300-disk-0'",
    ],
    [NO_BRIDGE, 'start failed: QEMU exited with code 1'],
  ])('fails in the task on the target after %s', (damage, cause) => {
    openShell('pair').play(
      BOTH,
      damage,
      LIVE,
      `=> [PMX2] ${cause}
      => online migrate failure - remote command failed with exit code 255
      PMX2# grep :qmstart:300: /var/log/pve/tasks/index
      => ${cause}`,
    );
  });
});

describe('container migration', () => {
  it('ends with problems if the container does not start on the target', () => {
    openShell('pair').play(
      BOTH,
      CONTAINER,
      NO_BRIDGE,
      `PMX1# pct migrate 301 PMX2 --restart
      => pct start 301' failed: exit code 255
      => migration problems
      PMX2# pct status 301
      => stopped`,
    );
  });

  it('refuses --online inside the task, and leaves it to HA for a resource', () => {
    openShell('pair').play(
      BOTH,
      CONTAINER,
      `PMX1# pct migrate 301 PMX2 --online
      => ERROR: migration aborted (duration 00:00:00): lxc live migration is currently not implemented
      PMX1# grep :vzmigrate:301: /var/log/pve/tasks/index
      => migration aborted
      PMX1# ha-manager add ct:301
      @ advance 1m
      PMX1# pct migrate 301 PMX2 --online; grep :hamigrate:301: /var/log/pve/tasks/index
      => OK`,
    );
  });
});
