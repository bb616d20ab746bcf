import { describe, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';
import { VM } from '../../procedures/setup.ts';

const TEMPLATE = 'debian-12-standard_12.12-1_amd64.tar.zst';
const storage = (options: string) => `${VM}
  PMX1# zfs create tank/backup; pvesm add dir files --path /tank/backup ${options}`;

describe('a directory storage on a dataset', () => {
  it('holds backups, ISO images, templates and snippets in the space of the dataset', () => {
    openShell('pair').play(
      storage('--content backup,iso,vztmpl,snippets --prune-backups keep-last=1'),
      `PMX1# vzdump 100 --storage files; sleep 2; vzdump 100 --storage files
      => pruned 1 backup(s)
      PMX1# cp /var/lib/vz/template/iso/*.iso /tank/backup/template/iso/; echo a > /tank/backup/snippets/a.yaml
      PMX1# pveam download files ${TEMPLATE}; sleep 6; pvesm list files
      => files:backup/vzdump-qemu-100-
      => files:iso/debian-13.1.0-amd64-netinst.iso
      => files:vztmpl/${TEMPLATE}
      => files:snippets/a.yaml
      PMX1# zfs list -Ho used tank/backup
      => 905M
      PMX1# pvesm status --storage files | awk 'NR == 2 { print "MiB=" int($5 / 1024) }'
      => MiB=904
      PMX1# qmrestore /tank/backup/dump/*.vma 101 --storage vmdata && pct create 200 files:vztmpl/${TEMPLATE} --storage vmdata; echo "exit $?"
      => exit 0
      PMX1# qm set 101 --cdrom files:iso/debian-13.1.0-amd64-netinst.iso; qm start 101; qm status 101
      => status: running`,
    );
  });

  it('is inactive without its pool when it must be a mount point', () => {
    openShell('pair').play(
      storage('--content backup --is_mountpoint yes'),
      `PMX1# zpool export tank; vzdump 100 --storage files; ls /tank/backup
      => unable to activate storage 'files' - directory is expected to be a mount point but is not mounted: '/tank/backup'
      => No such file
      PMX1# zpool import tank; pvesm status --storage files
      => dir     active
      PMX2# pvesm status --storage files
      => inactive`,
    );
  });

  it('otherwise falls back to the root disk, whose files the dataset hides later', () => {
    openShell('pair').play(
      storage('--content backup'),
      `PMX1# qm create 101; pvesm set vmdata --disable 1; zpool export tank; pvesm status --storage files
      => active        32768000
      PMX1# vzdump 101 --storage files; pvesm list files
      => files:backup/vzdump-qemu-101-
      PMX1# zpool import tank; pvesm list files
      !> vzdump`,
    );
  });

  it('keeps no partial file when the dataset is full or read-only', () => {
    openShell('pair').play(
      storage('--content backup,vztmpl'),
      `PMX1# zfs set quota=10M tank/backup; pveam download files ${TEMPLATE}
      => Disk quota exceeded
      PMX1# zfs set readonly=on tank/backup; vzdump 100 --storage files
      => Read-only file system
      PMX1# pvesm list files
      !> files:`,
    );
  });

  it('says that guest disks on it are not simulated, and refuses a relative path', () => {
    openShell('pair').play(
      storage(''),
      `PMX1# qm set 100 --scsi1 files:1
      => not simulated yet
      PMX1# pvesm add dir other --path backup
      => illegal path for directory storage: backup`,
    );
  });
});
