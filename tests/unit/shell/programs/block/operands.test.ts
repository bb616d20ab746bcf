/** Disk programs give the real result or say "not simulated" for whatever exists. They never call it missing. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

function lab() {
  const console = openShell('pair');
  const run = (line: string) => console.run('PMX1', line);
  run('truncate -s 1G blank.img member.img; head -c 1M /dev/urandom > data.img; mkdir /mnt/x');
  run('zpool create old /root/member.img; zpool export old; ln -s /dev/sdd link');
  run('zpool create tank sda; zfs create -V 1G tank/blank; zfs create -V 1G tank/data');
  run('dd if=data.img of=/dev/zvol/tank/data bs=1M; sgdisk -n1:0:+1G /dev/sdc');
  return run;
}

const PATHS = [
  '/root/blank.img',
  '/root/member.img',
  '/root/data.img',
  '/root/link',
  '/dev/loop0',
  '/dev/zvol/tank/blank',
  '/dev/zvol/tank/data',
  '/dev/zvol/tank/data-part1',
  '/dev/zd0',
  '/dev/sdc1',
  '/dev/pve/swap',
  '/dev/disk/by-id/nvme-B',
  '/dev/disk/by-id/nvme-system-part1',
  '/dev/disk/by-path/pci-0000:00:17.0-ata-1',
];
const DENIAL = /No such|does not exist|Errno is 2|cannot resolve|must be a block device|Permission denied/i;

describe.each([
  'wipefs PATH',
  'wipefs -a PATH',
  'sgdisk -p PATH',
  'sgdisk --zap-all PATH',
  'sgdisk /dev/sdc -R PATH',
  'fdisk -l PATH',
  'partprobe PATH',
  'blockdev --getsize64 PATH',
  'smartctl -i PATH',
  'mkfs.ext4 -F -q PATH',
  'mount PATH /mnt/x',
  'zpool labelclear -f PATH',
  'zpool create -n new PATH',
  'proxmox-boot-tool format PATH',
  'dd if=PATH of=/dev/null count=1',
  'dd if=/dev/zero of=PATH count=1 conv=notrunc',
])('%s', (command) => {
  it('neither denies an existing path nor fails silently', () => {
    const run = lab();
    for (const path of PATHS) {
      const { text, exitCode } = run(command.replace('PATH', path));
      expect(text, path).not.toMatch(DENIAL);
      expect(exitCode !== 0 && text === '', path).toBe(false);
    }
  });

  it('reports a path that is missing', () => {
    const { text, exitCode } = lab()(command.replace('PATH', '/missing/disk'));
    expect(text).toMatch(DENIAL);
    expect(exitCode).not.toBe(0);
  });
});

describe('an image file', () => {
  it('has no signature while it is blank', () => {
    const run = lab();
    expect(run('wipefs -a blank.img')).toMatchObject({ text: '', exitCode: 0 });
    expect(run('blkid blank.img')).toMatchObject({ text: '', exitCode: 2 });
    expect(run('fdisk -l blank.img').text).toMatch(
      /^Disk blank.img: 1 GiB, 1073741824 bytes, 2097152 sectors\n/,
    );
  });

  it('shows the label of its pool, which is gone after wipefs', () => {
    const run = lab();
    expect(run('blkid member.img').text).toMatch(/^member.img: LABEL="old" .*TYPE="zfs_member"/);
    expect(run('zpool import -d /root').text).toContain('pool: old');
    expect(run('wipefs -a member.img').text).toContain('(zfs_member)');
    expect(run('zpool import -d /root').text).toContain('no pools available');
  });
});

it.each(['data.img', '/dev/zvol/tank/data'])(
  'does not report %s as empty or wiped, since it holds data',
  (path) => {
    const run = lab();
    for (const program of ['wipefs -a', 'blkid', 'fdisk -l'])
      expect(run(`${program} ${path}`).text).toContain(`${path}: not simulated yet`);
  },
);

it('follows a link to a disk', () => {
  const run = lab();
  run('sgdisk -n1:0:+1G link');
  expect(run('lsblk -nro NAME link').text).toBe('sdd\nsdd1\n');
});
