import { describe, expect, it } from 'vitest';
import { unitSize } from '#shell/programs/block/human-size.ts';
import { disksOf } from '#simulator/hardware/disks.ts';
import { openShell } from '../../../support/shell.ts';

describe('lsblk', () => {
  it('draws disks, partitions and volumes as a tree, with their file systems', () => {
    const on = openShell('pair');
    on.run('PMX1', 'zpool create tank mirror sda sdb && zfs create -s -V 32G tank/vm-100-disk-0');
    expect(on.run('PMX1', 'lsblk /dev/sda /dev/zd0').text).toBe(
      [
        'NAME   MAJ:MIN RM   SIZE RO TYPE MOUNTPOINTS',
        'sda      8:0    0 894.3G  0 disk ',
        '├─sda1   8:1    0 894.2G  0 part ',
        '└─sda9   8:9    0     8M  0 part ',
        'zd0    230:0    0    32G  0 disk ',
        '',
      ].join('\n'),
    );
    expect(on.run('PMX1', 'lsblk -o NAME,FSTYPE,LABEL /dev/sda').text).toBe(
      'NAME   FSTYPE     LABEL\nsda               \n├─sda1 zfs_member tank\n└─sda9            \n',
    );
    expect(on.run('PMX1', 'lsblk -dno NAME').text.trim().split(/\s+/)).toHaveLength(10);
  });

  it('reports the exact size of each disk', () => {
    const on = openShell('pair');
    const sizes = on.run('PMX1', 'lsblk -bdno SIZE').text.trim().split('\n').map(Number);
    const disks = disksOf(on.world, 'PMX1');
    expect(sizes).toEqual(disks.map(({ sizeBytes }) => sizeBytes));
    expect(Number(on.run('PMX1', 'blockdev --getsize64 /dev/sda').text)).toBe(disks[2]?.sizeBytes);
  });

  it('supports JSON, key-value and raw output', () => {
    const on = openShell('pair');
    on.run('PMX1', 'sgdisk -n 1:0:+1G -t 1:8300 /dev/sda');
    const { blockdevices } = JSON.parse(on.run('PMX1', 'lsblk -Jb /dev/sda').text);
    expect(blockdevices[0]).toMatchObject({ name: 'sda', 'maj:min': '8:0', ro: false, mountpoints: [null] });
    expect(blockdevices[0].children).toMatchObject([{ name: 'sda1', size: 2 ** 30, type: 'part' }]);
    expect(on.run('PMX1', 'lsblk -P -o NAME,SIZE /dev/sda').text).toBe(
      'NAME="sda" SIZE="894.3G"\nNAME="sda1" SIZE="1G"\n',
    );
    expect(on.run('PMX1', 'lsblk -rno NAME,PARTTYPENAME /dev/sda1').text).toBe('sda1 Linux\\x20filesystem\n');
  });

  it('rejects unknown devices and columns', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'lsblk /dev/sdz')).toMatchObject({
      text: 'lsblk: /dev/sdz: not a block device\n',
      exitCode: 32,
    });
    expect(on.run('PMX1', 'lsblk -o FOO')).toMatchObject({
      text: 'lsblk: unknown column: FOO\n',
      exitCode: 1,
    });
  });

  it('omits a disk deleted through sysfs until the bus is rescanned', () => {
    const on = openShell('pair');
    on.run('PMX1', 'echo 1 > /sys/block/sdf/device/delete');
    expect(on.run('PMX1', 'lsblk /dev/sdf').exitCode).toBe(32);
    expect(on.run('PMX1', 'ls /dev/disk/by-id/ | grep -c 106').text).toBe('0\n');
    on.run('PMX1', "echo '- - -' > /sys/class/scsi_host/host0/scan");
    expect(on.run('PMX1', 'lsblk -dno NAME /dev/sdf').text).toBe('sdf\n');
  });

  it('rounds sizes as util-linux does', () => {
    expect([512, 1024, 1536, 1_031_168, 10 * 2 ** 30, 4_000_787_030_016].map(unitSize)).toEqual([
      '512B',
      '1K',
      '1.5K',
      '1007K',
      '10G',
      '3.6T',
    ]);
  });
});

describe('links below /dev/disk', () => {
  it('always point to an existing device', () => {
    const on = openShell('pair');
    on.run(
      'PMX1',
      'zpool create tank mirror sda sdb && zfs create -V 1G tank/v && sgdisk -n 1:0:+1G -c 1:x /dev/sdc',
    );
    const broken = on.run(
      'PMX1',
      'for l in $(find /dev -type l); do ls $(realpath $l) > /dev/null || echo $l; done',
    );
    expect(broken.text).toBe('');
    expect(on.run('PMX1', 'find /dev -type l | wc -l').text.trim()).toBe('38');
  });
});
