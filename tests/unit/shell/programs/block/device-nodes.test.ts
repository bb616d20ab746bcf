import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('device nodes', () => {
  it('are listed with their major and minor numbers', () => {
    const on = openShell('pair');
    on.run('PMX1', 'sgdisk -n 1:0:+1G /dev/sdb');
    expect(on.run('PMX1', 'ls -l /dev/sda /dev/sdb1 /dev/null | cut -c1-28').text).toBe(
      'crw-rw-rw- 1 root root 1,  3\nbrw-rw---- 1 root disk 8,  0\nbrw-rw---- 1 root disk 8, 17\n',
    );
    expect(on.run('PMX1', 'stat -c %F /dev/sda /dev/zero').text).toBe(
      'block special file\ncharacter special file\n',
    );
    const tests = '[ -b /dev/sdb1 ] && [ ! -f /dev/sda ] && [ -c /dev/null ] && [ ! -b /dev/sdz ]; echo $?';
    expect(on.run('PMX1', tests).text).toBe('0\n');
  });

  it('can be read like files, and a zvol returns what was written to it', () => {
    const on = openShell('pair');
    on.run('PMX1', 'zpool create tank sdb; zfs create -V 64M tank/v');
    on.run('PMX1', 'dd if=/dev/urandom of=/root/t bs=1M count=64; dd if=/root/t of=/dev/zvol/tank/v bs=1M');
    on.run('PMX1', 'sha256sum < /root/t > /root/sum');
    expect(on.run('PMX1', 'sha256sum < /dev/zvol/tank/v | cmp - /root/sum; echo $?').text).toBe('0\n');
    expect(on.run('PMX1', 'cmp /root/t /dev/zd0; echo $?').text).toBe('0\n');
    expect(on.run('PMX1', 'head -c 512 /dev/sda | wc -c').text).toBe('512\n');
  });

  it('store what any program writes to them, up to their size', () => {
    const on = openShell('pair');
    on.run('PMX1', 'zpool create tank sdb; zfs create -V 1M tank/v');
    on.run('PMX1', 'cp /etc/hosts /dev/zvol/tank/v');
    expect(on.run('PMX1', 'head -n 2 /dev/zvol/tank/v').text).toBe(
      on.run('PMX1', 'head -n 2 /etc/hosts').text,
    );
    on.run('PMX1', '(echo one; sync; echo two) > /dev/zvol/tank/v');
    expect(on.run('PMX1', 'head -c 8 /dev/zvol/tank/v').text).toBe('one\ntwo\n');
    expect(on.run('PMX1', 'cat /dev/urandom > /dev/zvol/tank/v').text).toContain('No space left on device');
    const parts = 'lsblk -n /dev/sda | wc -l';
    expect(on.run('PMX1', `sgdisk -n 1:0:+1G /dev/sda > /dev/null; ${parts}`).text).toBe('2\n');
    expect(on.run('PMX1', `head -c 1M /dev/zero > /dev/sda; ${parts}`).text).toBe('1\n');
  });

  it('exist for every symlink after any sequence of disk operations', async () => {
    const commands = [
      'sgdisk -n 0:0:+1G /dev/sda',
      'sgdisk -d 1 /dev/sda',
      'sgdisk -Z /dev/sda',
      'sgdisk /dev/sda -R /dev/sdb',
      'zpool create -f tank sdb',
      'zfs create -V 1G tank/v',
      'zpool destroy tank',
      'wipefs -a /dev/sdb',
      'echo 1 > /sys/block/sda/device/delete',
      "echo '- - -' > /sys/class/scsi_host/host0/scan",
      'partprobe',
    ];
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...commands), { maxLength: 8 }), (lines) => {
        const on = openShell('pair');
        for (const line of lines) on.run('PMX1', line);
        const broken =
          'for l in $(find /dev/disk /dev/zvol -type l 2> /dev/null); do [ -b $l ] || echo $l; done';
        expect(on.run('PMX1', broken).text).toBe('');
      }),
      { numRuns: 12 },
    );
  });
});
