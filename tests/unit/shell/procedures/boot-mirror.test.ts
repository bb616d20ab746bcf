/** Admin guide, "ZFS on Linux": changing a failed bootable device. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../support/shell.ts';

const STEPS = {
  partition: 'sgdisk /dev/sda -R /dev/sdc && sgdisk -G /dev/sdc',
  replace: 'zpool replace -f rpool ata-SSD960-102-part3 /dev/disk/by-id/ata-SSD960-103-part3',
  format: 'proxmox-boot-tool format /dev/sdc2',
  init: 'proxmox-boot-tool init /dev/sdc2',
};

function afterRepair(lines: readonly string[]): Shell {
  const on = openShell('pair-zfs-root');
  on.fault({ kind: 'pull-disk', host: 'PMX1', disk: 'sdb' });
  on.advance(10_000);
  expect(on.run('PMX1', 'zpool list -Ho health rpool').text).toBe('DEGRADED\n');
  for (const line of lines) expect(on.run('PMX1', line), line).toMatchObject({ exitCode: 0 });
  on.advance(60_000);
  return on;
}

function powerCycle(on: Shell, change?: 'pull-disk' | 'plug-disk'): void {
  on.fault({ kind: 'power-off', host: 'PMX1' });
  if (change) on.fault({ kind: change, host: 'PMX1', disk: 'sda' });
  on.fault({ kind: 'power-on', host: 'PMX1' });
  on.advance(180_000);
  if (on.world.os.PMX1?.boot === 'up') on.open('PMX1');
}

describe('replacing a disk of the boot mirror', () => {
  it('lets the node boot from the new disk alone, with its other pools', () => {
    const on = afterRepair([...Object.values(STEPS), 'zpool create tank nvme0n1']);
    expect(on.run('PMX1', 'proxmox-boot-tool status').text).toContain('does not exist - clean');
    const { text } = on.run('PMX1', 'proxmox-boot-tool clean && proxmox-boot-tool status');
    expect(text.match(/is configured with: uefi/g)).toHaveLength(2);
    expect(text).not.toContain('WARN');
    powerCycle(on, 'pull-disk');
    expect(on.run('PMX1', 'zpool list -Ho name,health').text).toBe('rpool\tDEGRADED\ntank\tONLINE\n');
    expect(on.run('PMX2', 'pvecm status').text).toMatch(/Total votes: +3/);
  });

  it.each([
    ['proxmox-boot-tool', [STEPS.partition, STEPS.replace], 'no-boot-device'],
    ['init', [STEPS.partition, STEPS.replace, STEPS.format], 'no-boot-device'],
    ['partitioning', ['zpool replace -f rpool ata-SSD960-102-part3 sdc'], 'no-boot-device'],
    ['zpool replace', [STEPS.partition, STEPS.format, STEPS.init], 'no-root'],
  ])('without %s leaves a node that needs the old disk to boot', (_, lines, bootProblem) => {
    const on = afterRepair(lines);
    powerCycle(on, 'pull-disk');
    expect(on.world.os.PMX1).toMatchObject({ boot: 'booting', bootProblem });
    powerCycle(on, 'plug-disk');
    expect(on.world.os.PMX1?.boot).toBe('up');
  });

  it('cannot mount the boot partition of a disk that fails every read', () => {
    const on = openShell('pair-zfs-root');
    on.fault({ kind: 'disk-errors', host: 'PMX1', disk: 'sdb', readPercent: 100, writePercent: 100 });
    const { text } = on.run('PMX1', 'proxmox-boot-tool status');
    expect(text).toContain("can't read superblock on /dev/sdb2.");
    expect(text.match(/is configured with/g)).toHaveLength(1);
  });

  it('refuses the usual mistakes', () => {
    const on = afterRepair([STEPS.partition]);
    for (const [line, refusal] of Object.entries({
      'proxmox-boot-tool format /dev/sdc': 'has children',
      'proxmox-boot-tool format /dev/sde': 'not a full disk',
      'proxmox-boot-tool format /dev/sdc1': 'too small',
      'proxmox-boot-tool format /dev/sda2': "contains a filesystem ('vfat')",
      'proxmox-boot-tool format /dev/sda3 --force': 'busy',
      'proxmox-boot-tool init /dev/sdc2': 'wrong filesystem',
      'proxmox-boot-tool init /dev/sdc3': 'wrong partition type',
      'zpool export -f rpool': "cannot unmount '/'",
      'zfs rollback rpool/ROOT/pve-1@before': 'not simulated',
    }))
      expect(on.run('PMX1', line)).toMatchObject({ text: expect.stringContaining(refusal), exitCode: 1 });
  });
});

describe('root on ZFS', () => {
  it('applies module parameters only after update-initramfs', () => {
    const on = openShell('pair-zfs-root');
    const limitAfter = (line: string) => {
      on.run('PMX1', line);
      powerCycle(on);
      return on.run('PMX1', 'cat /sys/module/zfs/parameters/zfs_arc_max').text;
    };
    const installed = limitAfter('true');
    expect(limitAfter('echo options zfs zfs_arc_max=4294967296 > /etc/modprobe.d/zfs.conf')).toBe(installed);
    expect(limitAfter('update-initramfs -u -k all')).toBe('4294967296\n');
  });
});
