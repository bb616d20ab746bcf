import { describe, expect, it } from 'vitest';
import { lvmSize } from '#shell/programs/lvm/size.ts';
import { openShell } from '../../../support/shell.ts';

const GIB = 2 ** 30;

describe('LVM sizes', () => {
  it('are prefixed with < when rounded up', () => {
    const sizes = [8 * GIB, 238_210 * 2 ** 22, 1953 * 2 ** 22, 4097 * 2 ** 22, 0];
    expect(sizes.map((bytes) => lvmSize(bytes, { unit: 'r' }))).toEqual([
      '8.00g',
      '<930.51g',
      '<7.63g',
      '16.00g',
      '0 ',
    ]);
    expect(lvmSize(15_871 * 2 ** 22, { unit: 'r', isLong: true })).toBe('<62.00 GiB');
  });

  it('use the requested unit', () => {
    const shown = (unit: string, hasSuffix = true) => lvmSize(8 * GIB, { unit, hasSuffix });
    expect(['g', 'm', 'b', 's', 'G'].map((unit) => shown(unit))).toEqual([
      '8.00g',
      '8192.00m',
      '8589934592B',
      '16777216S',
      '8.59G',
    ]);
    expect(shown('b', false)).toBe('8589934592');
  });
});

describe('pvs, vgs, lvs', () => {
  it('show the group that the installer made', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'pvs; vgs; lvs').text).toBe(
      [
        '  PV             VG  Fmt  Attr PSize    PFree  ',
        '  /dev/nvme2n1p3 pve lvm2 a--  <118.24g <78.24g',
        '  VG  #PV #LV #SN Attr   VSize    VFree  ',
        '  pve   1   2   0 wz--n- <118.24g <78.24g',
        '  LV   VG  Attr       LSize  Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert',
        `  root pve -wi-ao---- 32.00g${' '.repeat(52)}`,
        `  swap pve -wi-ao----  8.00g${' '.repeat(52)}`,
        '',
      ].join('\n'),
    );
  });

  it('agree with lsblk to the byte', () => {
    const on = openShell('pair');
    const lvm = on.run('PMX1', 'lvs --noheadings --nosuffix --units b -o lv_size /dev/pve/root').text;
    expect(lvm.trim()).toBe(on.run('PMX1', 'lsblk -bno SIZE /dev/mapper/pve-root').text.trim());
    const device = on.run('PMX1', 'pvs --noheadings --nosuffix --units b -o dev_size').text;
    expect(device.trim()).toBe(on.run('PMX1', 'blockdev --getsize64 /dev/nvme2n1p3').text.trim());
  });

  it('support JSON output, and report unknown volumes', () => {
    const on = openShell('pair');
    const { report } = JSON.parse(on.run('PMX1', 'vgs --reportformat json -o name,lv_name').text);
    expect(report).toEqual([
      {
        vg: [
          { vg_name: 'pve', lv_name: 'root' },
          { vg_name: 'pve', lv_name: 'swap' },
        ],
      },
    ]);
    const refused = { exitCode: 5, text: '  Failed to find logical volume "pve/data"\n' };
    expect(on.run('PMX1', 'lvs pve/data')).toMatchObject(refused);
    expect(on.run('PMX1', 'pvs /dev/sda').text).toBe('  Failed to find physical volume "/dev/sda".\n');
    expect(on.run('PMX1', 'vgs --units x')).toMatchObject({ exitCode: 3 });
  });

  it('have the long forms pvdisplay, vgdisplay and lvdisplay', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'lvdisplay pve/swap').text).toMatch(/ # open {17}2\n {2}LV Size {16}8\.00 GiB\n/);
    expect(on.run('PMX1', 'vgdisplay').text).toContain('  Alloc PE / Size       10240 / 40.00 GiB\n');
    expect(on.run('PMX1', 'pvdisplay').text).toMatch(/PV Size {15}118\.24 GiB \/ not usable <3\.32 MiB\n/);
  });
});

describe('fdisk -l', () => {
  it('lists the partitions of the system disk', () => {
    const on = openShell('pair-qdevice');
    const { text } = on.run('PMX1', 'fdisk -l /dev/nvme2n1');
    expect(text).toMatch(/^Disk \/dev\/nvme2n1: 119\.24 GiB, 128035676160 bytes, 250069680 sectors\n/);
    expect(text).toContain('/dev/nvme2n1p3 2099200 250069646 247970447 118.2G Linux LVM\n');
    expect(on.run('PMX1', 'fdisk -l | grep -c ^Disk.*bytes').text).toBe('11\n');
    expect(on.run('zeuge', 'fdisk -l').text).toMatch(/\nPartition table entries are not in disk order\.\n$/);
    expect(on.run('PMX1', 'fdisk -l /dev/sdz').exitCode).toBe(1);
  });
});

describe('swapon --show', () => {
  it('names the volume for swap', () => {
    const on = openShell('pair-qdevice');
    expect(on.run('PMX1', 'swapon --show').text).toBe(
      'NAME      TYPE      SIZE USED PRIO\n/dev/dm-0 partition   8G   0B   -2\n',
    );
    expect(on.run('PMX1', 'realpath /dev/pve/swap').text).toBe('/dev/dm-0\n');
    expect(on.run('PMX1', 'swapon -s | cmp - /proc/swaps; echo $?').text).toBe('0\n');
    expect(on.run('zeuge', 'swapon --show').text).toBe('');
  });
});
