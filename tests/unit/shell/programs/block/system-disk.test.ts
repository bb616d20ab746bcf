import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('the system disk', () => {
  it('carries the root file system that df and mount name', () => {
    const on = openShell('pair-qdevice');
    const tree = on.run('PMX1', 'lsblk /dev/nvme2n1').text;
    expect(tree).toMatch(
      /└─nvme2n1p3 .* part \n {2}├─pve-swap .* 8G .* lvm {2}\[SWAP\]\n {2}└─pve-root .* lvm {2}\/\n$/,
    );
    expect(on.run('PMX1', 'lsblk -no PATH,MOUNTPOINT /dev/pve/root').text).toBe('/dev/mapper/pve-root /\n');
    expect(on.run('PMX1', "df / | awk 'END { print $1 }'").text).toBe('/dev/mapper/pve-root\n');
    expect(on.run('zeuge', 'lsblk -no NAME,MOUNTPOINT /dev/sda1').text).toBe('sda1 /\n');
    expect(on.run('zeuge', 'findmnt -n /').text).toMatch(/^\/ \/dev\/sda1 ext4 /);
  });

  it('is reported consistently by mountpoint and /proc/partitions', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'mountpoint /; mountpoint /etc; mountpoint -q /etc/pve; echo $?').text).toBe(
      '/ is a mountpoint\n/etc is not a mountpoint\n0\n',
    );
    expect(on.run('PMX1', 'mountpoint /etc')).toMatchObject({ exitCode: 32 });
    const blocks = on.run('PMX1', 'awk \'$4 == "dm-1" { print $3 * 1024 }\' /proc/partitions').text;
    expect(blocks).toBe(on.run('PMX1', 'blockdev --getsize64 /dev/pve/root').text);
  });

  it('has the same free space in df, lsblk and pvesm', () => {
    const on = openShell('pair');
    on.run('PMX1', 'mkfs.ext4 -q /dev/sda && mkdir /srv/more && mount /dev/sda /srv/more');
    on.run('PMX1', 'head -c 1G /dev/urandom > /srv/more/x');
    const free = on.run(
      'PMX1',
      "df -B1 / 2> /dev/null | awk 'END { print $4 }'; df / | awk 'END { print $4 }'",
    );
    const kib = Number(free.text.trim().split('\n').at(-1));
    expect(on.run('PMX1', 'lsblk -bno FSAVAIL /dev/pve/root').text.trim()).toBe(String(kib * 1024));
    expect(on.run('PMX1', "pvesm status | awk '/^local / { print $6 }'").text).toBe(`${kib}\n`);
  });

  it('has a device name distinct from the data disks', () => {
    const on = openShell('pair');
    for (const { disks, systemDisk } of Object.values(on.world.hardware.hosts))
      expect(disks.map(({ device }) => device)).not.toContain(systemDisk?.device);
  });

  it('is refused as in use by zpool and wipefs', () => {
    const on = openShell('pair');
    const refused = (line: string) => on.run('PMX1', line).text;
    expect(refused('zpool create -f tank nvme2n1')).toBe(
      '/dev/nvme2n1 is in use and contains a unknown filesystem.\n',
    );
    expect(refused('zpool create tank nvme2n1p3')).toContain(
      "/dev/nvme2n1p3 contains a filesystem of type 'LVM2_member'\n",
    );
    expect(refused('zpool create -f tank /dev/pve/swap')).toContain('is part of an active md or lvm device');
    expect(refused('wipefs -a /dev/nvme2n1')).toContain('Device or resource busy');
    expect(refused('mkfs.ext4 -F /dev/pve/root')).toContain(
      '/dev/pve/root is mounted; will not make a filesystem here!',
    );
    expect(refused('zpool list')).toBe('no pools available\n');
  });

  it('rejects a fault with an explanation', () => {
    const on = openShell('pair');
    const fault = { kind: 'pull-disk', host: 'PMX1', disk: 'nvme2n1' } as const;
    expect(() => on.fault(fault)).toThrow("The system of host 'PMX1' lives on 'nvme2n1'");
  });

  it('keeps running without its partition table, but does not boot again', () => {
    const on = openShell('pair');
    on.run('PMX1', 'sgdisk -Z /dev/nvme2n1');
    expect(on.run('PMX1', 'lsblk -no NAME /dev/pve/root').text).toBe('pve-root\n');
    on.run('PMX2', 'reboot');
    on.run('PMX1', 'reboot');
    on.advance(600_000);
    expect(on.world.os.PMX2?.boot).toBe('up');
    expect(on.world.os.PMX1?.boot).toBe('booting');
  });
});

describe('swap space', () => {
  it('has the same size in free and the API', () => {
    const on = openShell('pair-qdevice');
    expect(on.run('PMX1', 'free | tail -1').text).toMatch(/^Swap: +8388604 +0 +8388604\n$/);
    expect(on.run('PMX1', 'pvesh get /nodes/PMX1/status --output-format json').text).toContain(
      '"swap":{"free":8589930496,"total":8589930496,"used":0}',
    );
    expect(on.run('zeuge', 'free | tail -1').text).toMatch(/^Swap: +0 +0 +0\n$/);
  });
});
