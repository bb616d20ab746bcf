import { expect, it } from 'vitest';
import { isBootPool } from '#course/models/expand-pool/boot-pool.ts';

const UUID = '7c1e52aa-90b4-4d2f-8a61-3f5d0c9e7b10';
const mayBoot = (pool, disk) => isBootPool({ pool, disks: [disk], vdevs: [] }, [0]);

it.each(['rpool', 'bpool', 'boot-pool', 'bootpool', 'freenas-boot', 'zroot', 'pfSense', 'syspool'])(
  'a pool called %s may boot, whatever its disks are called',
  (pool) => expect([UUID, 'sda'].map((disk) => mayBoot(pool, disk))).toEqual([true, true]),
);

it.each([
  ...['ata-WD_A1-part3', 'nvme-eui.0025-part2', 'nvme0n1p3', '/dev/sda3', 'xvda2', 'mmcblk0p2', 'sdb3_crypt'],
  ...['ada0p2', 'da1p4.eli', 'nvd0p3', 'nda0p4', 'vtbd0p3', 'ada0s1a', 'diskid/DISK-S3Z9p3', 'c1t0d0s0'],
  ...['gpt/zfs0', 'gpt/rootfs', 'cryptroot', 'luks-sda3'],
])('a pool on %s may boot', (disk) => expect(mayBoot('system', disk)).toBe(true));

it.each([
  ...['ata-WD_A1-part1', 'sdb1', 'nvme0n1', 'nvme0n1p1', 'ada0', 'da12', 'ada1p1', 'c1t0d0', 'gpt/bay3'],
  ...['wwn-0x5000c500a1b2c3d3', 'ata-ACME_SERIALp2', 'ata-BOOT_DISK_7', `gptid/${UUID}`, UUID],
])('a pool on %s shows no sign of booting', (disk) => expect(mayBoot('data', disk)).toBe(false));

it('takes a name that only resembles a boot pool’s for a sign unless ZFS has the whole disk', () => {
  expect(['sdc', 'sdc1', UUID].map((disk) => mayBoot('rpool2', disk))).toEqual([false, true, true]);
  expect(['bootleg', 'beetroot', 'carpool'].filter((pool) => mayBoot(pool, UUID))).toEqual([]);
});

it('ignores a log on a partition of the boot disk', () => {
  expect(isBootPool({ pool: 'data', disks: ['sdb', 'nvme0n1p4'], vdevs: [] }, [0])).toBe(false);
});
