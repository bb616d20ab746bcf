/** Steps that Proxmox VE takes by itself, and what is left when one is cut short. */
import { describe, it } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { JOIN } from './scripts.ts';

const VM = `PMX1# zpool create tank mirror nvme0n1 nvme1n1; pvesm add zfspool vmdata --pool tank
  PMX1# qm create 100 --scsi0 vmdata:32`;

describe('the pool of a ZFS storage', () => {
  it('is imported again by pvestatd, outside the cache file, and after a boot', () => {
    openShell('pair').play(
      VM,
      `PMX1# zpool export tank; zpool list
      => no pools available
      @ advance 11s
      PMX1# zpool get -Ho value cachefile tank; zfs get -Ho value mounted tank
      => none
      => yes
      @ fault reset PMX1
      @ advance 2m
      PMX1# zpool list
      => ONLINE`,
    );
  });

  it.each([
    ['pvesm status --storage vmdata', ' active'],
    ['pvesm list vmdata', 'vm-100-disk-0'],
    ['qm start 100; qm status 100', 'running'],
  ])('is imported at once by `%s`', (line, expected) => {
    openShell('pair').play(VM, `PMX1# zpool export tank; ${line}\n=> ${expected}`);
  });

  it('stays exported while the storage is disabled or pvestatd is stopped', () => {
    openShell('pair').play(
      VM,
      `PMX1# pvesm set vmdata --disable 1; zpool export tank; sleep 30; pvesm status; zpool list
      => no pools available
      PMX1# pvesm set vmdata --disable 0; sleep 12; zpool list
      => ONLINE
      PMX1# systemctl stop pvestatd; zpool export tank; sleep 30; zpool list
      => no pools available`,
    );
  });
});

describe('a backup that is ended by a signal', () => {
  const BACKUP = 'PMX1# vzdump 100 > /dev/null &\n@ advance 1s';

  it.each(['kill -9 %1', 'pkill -9 -f UPID.*vzdump'])('keeps its lock after `%s`', (kill) => {
    openShell('pair').play(
      VM,
      BACKUP,
      `PMX1# ${kill}
      @ advance 1m
      PMX1# qm start 100; pvesh get /nodes/PMX1/tasks --typefilter vzdump --output-format json
      => VM is locked (backup)
      => unexpected status
      PMX1# qm unlock 100; vzdump 100
      => finished successfully`,
    );
  });

  it.each(['kill %1', 'pkill -f UPID.*vzdump'])('removes its lock after `%s`', (kill) => {
    openShell('pair').play(VM, BACKUP, `PMX1# ${kill}; qm start 100; qm status 100\n=> running`);
  });

  it('leaves the snapshot of a container to the next backup', () => {
    openShell('pair').play(
      VM,
      `PMX1# pct create 200 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:4; pct start 200
      PMX1# vzdump 200 > /dev/null &
      @ advance 1s
      PMX1# kill -9 %1; pct config 200; zfs list -t snapshot
      => lock: backup
      => subvol-200-disk-0@vzdump
      PMX1# pct unlock 200; vzdump 200
      => found old vzdump snapshot`,
    );
  });
});

it('refuses to start a VM whose storage no longer allows images', () => {
  openShell('pair').play(
    VM,
    `PMX1# pvesm set vmdata --content rootdir; qm start 100
    => storage 'vmdata' does not support content-type 'images'
    PMX1# pvesm set vmdata --content images; qm start 100; qm status 100
    => running`,
  );
});

it("mounts a container's volume at its start, or says why it cannot", () => {
  openShell('pair').play(
    VM,
    `PMX1# pct create 200 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:4
    PMX1# zfs unmount tank/subvol-200-disk-0; pct start 200; zfs get -Ho value mounted tank/subvol-200-disk-0
    => yes
    PMX1# pct stop 200; zfs set mountpoint=none tank/subvol-200-disk-0; pct start 200; pct status 200
    => zfs error: cannot mount 'tank/subvol-200-disk-0': no mountpoint set
    => stopped`,
  );
});

it('names the hold or clone that keeps a snapshot of a VM', () => {
  const SNAPSHOT = 'tank/vm-100-disk-0@before';
  openShell('pair').play(
    VM,
    `PMX1# qm snapshot 100 before; zfs clone ${SNAPSHOT} tank/copy; qm delsnapshot 100 before
    => snapshot has dependent clones
    PMX1# qm unlock 100; zfs destroy tank/copy; zfs hold keep ${SNAPSHOT}; qm delsnapshot 100 before
    => cannot destroy snapshot ${SNAPSHOT}: it's being held.
    PMX1# qm unlock 100; qm destroy 100
    => cannot destroy snapshot ${SNAPSHOT}: it's being held.`,
  );
});

it('records a join as a task', () => {
  openShell('empty-pair').play(
    'PMX1# pvecm create lab --link0 10.10.10.11 --link1 10.10.20.11',
    JOIN,
    `PMX2# yes
    PMX2# pvenode task list --typefilter clusterjoin --output-format json
    => "status":"OK"`,
  );
});

it('says that Ceph does not notice an overwritten OSD', () => {
  openShell('trio-ceph').play(`PMX1# dd if=/dev/zero of=/dev/sda bs=1M count=1
    !> not simulated
    PMX1# dd if=/dev/zero of=/dev/nvme0n1 bs=1M count=1
    => overwriting the OSD on nvme0n1: not simulated`);
});
