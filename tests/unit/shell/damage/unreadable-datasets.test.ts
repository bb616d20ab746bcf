/** What the tools print when ZFS cannot open a dataset, because it is missing or its pool is suspended. */
import { describe, test } from 'vitest';
import { openShell } from '../../support/shell.ts';

const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';
const GUESTS = `
  PMX1# zpool create fast sda
  PMX2# zpool create fast sda
  PMX1# zfs create fast/pve; pvesm add zfspool guests --pool fast/pve
  PMX2# zfs create fast/pve
  PMX1# qm create 300 --scsi0 guests:1; pct create 301 ${TEMPLATE} --rootfs guests:1 --mp0 guests:1,mp=/srv`;

describe('a missing dataset', () => {
  const missing = (disk: number) =>
    `zfs error: cannot open 'fast/pve/subvol-301-disk-${disk}': dataset does not exist`;

  test('stops a container with the error of ZFS, for a mount point and first for the root disk', () => {
    openShell('pair').play(
      GUESTS,
      `
      PMX1# zfs destroy fast/pve/subvol-301-disk-1; pct start 301
      => ${missing(1)}
      PMX1# pct mount 301
      => ${missing(1)}
      PMX1# zfs destroy fast/pve/subvol-301-disk-0; pct start 301
      => ${missing(0)}
      PMX1# grep -rh "TASK ERROR" /var/log/pve/tasks
      => ${missing(0)}
      PMX1# vzdump 301 --mode stop
      => Backup of VM 301 failed - ${missing(0)}
      PMX1# pct resize 301 rootfs +1G
      => ${missing(0)}`,
    );
  });

  test('is logged by HA when it recovers a container without a replica', () => {
    openShell('pair-qdevice').play(
      GUESTS,
      `
      PMX1# ha-manager add ct:301
      @ advance 2m
      @ fault power-off PMX1
      @ advance 7m
      PMX2# journalctl -u pve-ha-lrm
      => ${missing(0)}
      !> volume 'guests`,
    );
  });

  test('makes a VM wait for its device instead', () => {
    openShell('pair').play(
      GUESTS,
      `
      PMX1# zfs destroy fast/pve/vm-300-disk-0; qm start 300
      @ advance 6m
      PMX1# journalctl -n 5
      => timeout: no zvol device link for 'vm-300-disk-0' found after 300 sec.`,
    );
  });
});

describe('a suspended pool', () => {
  const SUSPEND = '@ fault pull-disk PMX1 sda\n@ advance 1m';
  const refused = (dataset = '') => `cannot open 'fast/pve${dataset}': pool I/O is currently suspended`;

  test('is an inactive storage until it is cleared', () => {
    openShell('pair').play(
      GUESTS,
      SUSPEND,
      `
      PMX1# pvesm status | tr -s ' '
      => zfs error: ${refused()}
      => guests zfspool inactive 0 0 0
      PMX1# pvesh get /nodes/PMX1/storage/guests/status --output-format json
      => "active":0
      PMX1# journalctl -u pvestatd --since -20s
      => zfs error: ${refused()}
      PMX2# pvesm status
      !> inactive
      @ fault plug-disk PMX1 sda
      PMX1# zpool clear fast
      @ advance 1m
      PMX1# pvesm status; journalctl -u pvestatd --since -50s; zfs list; pct start 301; pct status 301
      !> suspended
      !> inactive
      => fast/pve/vm-300-disk-0
      => status: running`,
    );
  });

  test('is left out by zfs unless it is named', () => {
    openShell('pair').play(
      GUESTS,
      'PMX1# zpool create other sdb',
      SUSPEND,
      `
      PMX1# zfs list; zfs get used
      => other
      !> fast
      PMX1# zfs list -r fast/pve; zfs get used fast/pve/none
      => ${refused()}
      => ${refused('/none')}`,
    );
  });

  test('refuses every command that lists or opens its volumes', () => {
    const [vm, root] = ['/vm-300-disk-0', '/subvol-301-disk-0'];
    const commands = {
      'pvesm list guests': '',
      'pvesh get /nodes/PMX1/storage/guests/content': '',
      'qm rescan': '',
      'qm create 302 --scsi0 guests:1': '',
      [`pct create 303 ${TEMPLATE} --rootfs guests:1`]: '',
      'pct start 301': root,
      'vzdump 301 --mode stop': root,
      'vzdump 300': vm,
      'qm snapshot 300 before': vm,
      'qm disk resize 300 scsi0 +1G': vm,
      'qm disk move 300 scsi0 local': vm,
      'qm migrate 300 PMX2': vm,
      'pvesm free guests:vm-300-disk-0': vm,
    };
    const lines = Object.entries(commands).map(
      ([command, dataset]) => `PMX1# ${command}\n=> zfs error: ${refused(dataset)}`,
    );
    openShell('pair').play(GUESTS, SUSPEND, ...lines);
  });

  test('fails replication from it and to it', () => {
    openShell('pair').play(
      GUESTS,
      `
      PMX1# pvesr create-local-job 300-0 PMX2
      PMX2# qm create 400 --scsi0 guests:1; pvesr create-local-job 400-0 PMX1`,
      SUSPEND,
      `
      PMX1# pvesr run --id 300-0 --verbose
      => end replication job with error: zfs error: ${refused('/vm-300-disk-0')}
      !> create snapshot
      PMX2# pvesr run --id 400-0 --verbose
      => (remote_prepare_local_job) zfs error: ${refused()}`,
    );
  });
});
