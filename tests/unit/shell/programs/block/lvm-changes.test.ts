/** Tests creating, changing and removing LVM volume groups and logical volumes, including those in use. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('LVM on a spare disk', () => {
  it('makes a group and volumes that can be formatted, mounted, grown and renamed', () => {
    const lab = openShell('pair');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('vgcreate vg0 /dev/sdb; lvcreate -L 10G -n data vg0')).toBe(
      '  Physical volume "/dev/sdb" successfully created.\n  Volume group "vg0" successfully created\n  Logical volume "data" created.\n',
    );
    outputOf('mkfs.ext4 -q /dev/vg0/data; mkdir /mnt/d; mount /dev/vg0/data /mnt/d; echo one > /mnt/d/note');
    expect(outputOf('lvs --noheadings -o lv_name,lv_attr vg0')).toBe('  data -wi-ao----\n');
    expect(outputOf('lvremove -y vg0/data')).toBe(
      '  Logical volume vg0/data contains a filesystem in use.\n',
    );
    expect(outputOf('umount /mnt/d; lvrename vg0 data archive; lvextend -L +5G vg0/archive')).toContain(
      'changed from 10.00 GiB (2560 extents) to 15.00 GiB (3840 extents).\n',
    );
    expect(outputOf('mount /dev/vg0/archive /mnt/d; cat /mnt/d/note')).toBe('one\n');
    expect(outputOf('lsblk -no NAME,SIZE /dev/sdb')).toContain('vg0-archive    15G');
  });

  it('keeps its disk in use until the volume group is removed', () => {
    const lab = openShell('pair');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    outputOf('vgcreate vg0 /dev/sdb; lvcreate -l 100%FREE -n all vg0');
    expect(outputOf('zpool create tank /dev/sdb')).toContain('in use');
    expect(outputOf('lvcreate -L 1G vg0')).toBe(
      '  Volume group "vg0" has insufficient free space (0 extents): 256 required.\n',
    );
    expect(lab.run('PMX1', ['vgremove vg0', 'n']).exitCode).toBe(5);
    outputOf('vgremove -f vg0; pvremove /dev/sdb');
    expect(outputOf('pvs --noheadings -o pv_name')).not.toContain('sdb');
    expect(lab.run('PMX1', 'zpool create tank /dev/sdb').exitCode).toBe(0);
    expect(outputOf('pvcreate /dev/sdb')).toBe('  Cannot use /dev/sdb: device is partitioned\n');
  });

  it("creates volumes in the system's volume group, but does not remove the root volume", () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', 'lvcreate -L 20G -n guests pve; lvremove -f pve/root').text).toBe(
      '  Logical volume "guests" created.\n  Logical volume pve/root contains a filesystem in use.\n',
    );
    lab.run('PMX1', 'reboot');
    lab.advance(180_000);
    lab.open('PMX1');
    expect(lab.run('PMX1', 'lvs --noheadings -o lv_name pve').text).toBe('  guests\n  root  \n  swap  \n');
  });

  it('reports a volume across fragmented free space as not simulated rather than out of space', () => {
    const lab = openShell('pair');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    outputOf(
      'vgcreate vg0 /dev/sdb; lvcreate -l 40%VG -n a vg0; lvcreate -l 20%VG -n b vg0; lvremove -f vg0/a',
    );
    expect(outputOf('lvcreate -l 100%FREE -n c vg0')).toBe(
      '  volumes in several pieces: not simulated yet\n',
    );
  });
});
