/** Tests containers whose root file system is a raw image on the default storage `local`. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const IMAGE = '/var/lib/vz/images/101/vm-101-disk-0.raw';
const CREATE = 'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname dns1';

function withContainer(scenario = 'pair', options = '--start 1'): Shell {
  const lab = openShell(scenario);
  lab.run('PMX1', `${CREATE} ${options}`);
  lab.advance(10_000);
  return lab;
}

describe('a container on a directory storage', () => {
  it('is created there by default, in a sparse raw image', () => {
    const lab = openShell('pair');
    const { text } = lab.run('PMX1', CREATE);
    expect(text.replace(/UUID: [0-9a-f-]{36}/, 'UUID: …')).toContain(
      `Formatting '${IMAGE}', fmt=raw size=4294967296 preallocation=off
Creating filesystem with 1048576 4k blocks and 262144 inodes
Filesystem UUID: …
Superblock backups stored on blocks: 
	32768, 98304, 163840, 229376, 294912, 819200, 884736
extracting archive '`,
    );
    const blocks = () => Number(lab.run('PMX1', `stat -c %b ${IMAGE}`).text) * 512;
    const [before, size] = [blocks(), 100 * 2 ** 20];
    expect(before).toBeLessThan(2 ** 30);
    lab.run('PMX1', 'pct start 101');
    lab.run('PMX1', `pct exec 101 -- sh -c 'head -c ${size} /dev/urandom > /srv/big'`);
    expect(blocks() - before).toBeGreaterThanOrEqual(size);
    expect(lab.run('PMX1', 'pvesm list local --vmid 101').text).toMatch(
      /^local:101\/vm-101-disk-0\.raw +raw +rootdir +4294967296 101$/m,
    );
    expect(lab.run('PMX1', 'pct stop 101; pct destroy 101; ls /var/lib/vz/images').text).toBe('');
  });

  it('keeps its files in its own file system inside the image', () => {
    const lab = withContainer();
    const inside = (line: string) => lab.run('PMX1', `pct exec 101 -- sh -c '${line}'`).text;
    expect(inside('echo one > /root/a; mkdir /srv/d; mv /root/a /srv/d/b; cat /srv/d/b /etc/hostname')).toBe(
      'one\ndns1\n',
    );
    expect(inside('df -h / | tail -n1')).toMatch(/^\/dev\/loop0 +3\.9G +52\dM +3\.4G +14% \/\n$/);
    const seconds = () => Number(inside('wc -l < /root/heartbeat'));
    const before = seconds();
    lab.advance(60_000);
    expect(seconds() - before).toBeGreaterThanOrEqual(60);
    expect(lab.run('PMX1', `cat ${IMAGE}/etc/hostname`).text).toContain('Not a directory');
    expect(inside('head -c 4G /dev/urandom > /srv/full')).toMatch(/No space left on device/);
    expect(inside('rm /srv/full; echo two > /root/b; cat /root/b')).toBe('two\n');
  });

  it('leaves nothing behind when its disk is too small for the template', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', `${CREATE} --rootfs 0.1`).text).toBe(
      'unable to create CT 101 - No space left on device\n',
    );
    expect(lab.run('PMX1', 'ls /var/lib/vz/images /etc/pve/lxc').text).toBe(
      '/etc/pve/lxc:\n\n/var/lib/vz/images:\n',
    );
  });

  it('has no snapshots and no replication', () => {
    const result = withContainer().run('PMX1', 'pct snapshot 101 one; pvesr create-local-job 101-0 PMX2');
    expect(result.text).toBe(
      "snapshot feature is not available\nmissing replicate feature on volume 'local:101/vm-101-disk-0.raw'\n",
    );
  });

  it('migrates with its files, and restarts on the target if it was running', () => {
    const lab = withContainer();
    lab.run('PMX1', "pct exec 101 -- sh -c 'echo kept > /root/note'");
    const moved = lab.run('PMX1', 'pct migrate 101 PMX2 --restart');
    expect(moved.text).toMatch(
      / 4294967296 bytes \(4\.3 GB, 4\.0 GiB\) copied, .*\n.* successfully imported /,
    );
    expect(moved.exitCode).toBe(0);
    expect(lab.run('PMX1', 'ls /var/lib/vz/images').text).toBe('');
    expect(lab.run('PMX2', 'pct exec 101 -- cat /root/note').text).toBe('kept\n');
    lab.advance(10_000);
    expect(lab.world.guests.answering['101']?.at(-1)).toMatchObject({ host: 'PMX2' });
    expect(lab.world.guests.lostData['101']).toBeUndefined();
  });

  it('is resized with its file system, whether running or stopped', () => {
    const lab = withContainer();
    expect(lab.run('PMX1', 'pct resize 101 rootfs 12G').text).toBe(`Image resized.
resize2fs 1.47.2 (1-Jan-2025)
Filesystem at /dev/loop0 is mounted on /tmp; on-line resizing required
old_desc_blocks = 1, new_desc_blocks = 2
The filesystem on /dev/loop0 is now 3145728 (4k) blocks long.

`);
    expect(lab.run('PMX1', 'pct df 101').text).toMatch(/^rootfs local:101\S+ 11\.\dG /m);
    lab.run('PMX1', 'pct stop 101');
    const { text } = lab.run('PMX1', 'pct resize 101 rootfs +4G');
    expect(text).toMatch(
      /^\/var\/lib\/vz\/images\/101\/vm-101-disk-0\.raw: \d+\/786432 files \(0\.0% non-contiguous\), \d+\/3145728 blocks$/m,
    );
    expect(text).toContain(`The filesystem on ${IMAGE} is now 4194304 (4k) blocks long.\n`);
  });

  it('keeps its data when its node loses power', () => {
    const lab = withContainer();
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(10_000);
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.advance(120_000);
    lab.open('PMX1');
    lab.run('PMX1', 'pct start 101');
    lab.advance(10_000);
    expect(lab.world.guests.answering['101']).toHaveLength(2);
    expect(lab.world.guests.lostData['101']).toBeUndefined();
  });

  it('can be copied from an image to a dataset and back', () => {
    const lab = withContainer('pair', '');
    lab.run('PMX1', 'zpool create tank /dev/disk/by-id/nvme-A');
    lab.run('PMX1', 'pvesm add zfspool vmdata --pool tank --content images,rootdir');
    expect(lab.run('PMX1', 'pct clone 101 102 --storage vmdata --hostname two').exitCode).toBe(0);
    expect(lab.run('PMX1', 'cat /tank/subvol-102-disk-0/etc/hostname').text).toBe('two\n');
    lab.run('PMX1', 'touch /tank/subvol-102-disk-0/root/here; pct move-volume 102 rootfs local --delete');
    expect(lab.run('PMX1', 'pct start 102; pct exec 102 -- ls /root; zfs list -Ho name').text).toBe(
      'here\ntank\n',
    );
  });
});
