/** Tests the maintenance commands of `pct`: mount, rescan, suspend, resume, fsck, fstrim and console. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';
import { containerLab } from './container-lab.ts';

const IMAGE = '/var/lib/vz/images/101/vm-101-disk-0.raw';
const ROOT = '/var/lib/lxc/101/rootfs';
const CREATE = 'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname dns1';

function onLocal(options = ''): Shell {
  const lab = openShell('pair');
  lab.run('PMX1', `${CREATE} ${options}`);
  return lab;
}

describe('pct mount', () => {
  it('shows the files of a container on its host, and locks it', () => {
    const lab = onLocal('--mp0 local:1,mp=/srv/data');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('pct mount 101')).toBe(`mounted CT 101 in '${ROOT}'\n`);
    expect(outputOf(`cat ${ROOT}/etc/hostname; echo one > ${ROOT}/srv/data/a; pct list`)).toMatch(
      /^dns1\nVMID.*\n101 +stopped +mounted +dns1 *\n$/,
    );
    expect(outputOf('mount | grep lxc; df | grep -c lxc')).toBe(
      `/dev/loop0 on ${ROOT} type ext4 (rw,relatime)\n/dev/loop1 on ${ROOT}/srv/data type ext4 (rw,relatime)\n2\n`,
    );
    expect(outputOf('pct set 101 --memory 1024; pct mount 101')).toBe('CT is locked (mounted)\n'.repeat(2));
    expect(outputOf('pct start 101; pct exec 101 -- cat /srv/data/a; pct stop 101')).toBe('one\n');
    expect(outputOf(`pct unmount 101; ls ${ROOT}; pct list | grep -c mounted`)).toBe('0\n');
    expect(outputOf('pct unmount 101')).toBe("no lock found trying to remove 'mounted'  lock\n");
  });

  it('also mounts a dataset, and keeps the lock but not the mount after a reboot', () => {
    const lab = containerLab();
    lab.create();
    expect(lab.run('PMX1', `pct mount 101; cat ${ROOT}/etc/hostname; findmnt -n ${ROOT}`).text).toMatch(
      /\ndns1\n\S+rootfs tank\/subvol-101-disk-0 zfs /,
    );
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.advance(120_000);
    lab.open('PMX1');
    expect(lab.run('PMX1', `ls ${ROOT}; pct destroy 101`).text).toBe('CT is locked (mounted)\n');
    expect(lab.run('PMX1', 'pct unmount 101; pct destroy 101').text).toBe('');
  });
});

describe('pct rescan', () => {
  it('finds unreferenced volumes and changed sizes', () => {
    const lab = onLocal('--rootfs 4');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    outputOf(`truncate -s 5G ${IMAGE}; pvesm alloc local 101 '' 1G`);
    const found = `rescan volumes...
CT 101: add unreferenced volume 'local:101/vm-101-disk-1.raw' as 'unused0' to config.
CT 101: updated volume size of 'local:101/vm-101-disk-0.raw' in config.
`;
    expect(outputOf('pct rescan --dryrun')).toBe(
      `NOTE: running in dry-run mode, won't write changes out!\n${found}`,
    );
    expect(outputOf('pct rescan --vmid 101')).toBe(found);
    expect(outputOf('pct rescan; pct config 101 | grep disk')).toBe(
      'rescan volumes...\nrootfs: local:101/vm-101-disk-0.raw,size=5G\nunused0: local:101/vm-101-disk-1.raw\n',
    );
  });
});

describe('pct suspend and resume', () => {
  it('fail as lxc-checkpoint does, and leave the container as it was', () => {
    const lab = onLocal();
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('pct suspend 101')).toBe('CT 101 not running\n');
    expect(outputOf('pct resume 101')).toBe(
      "command 'lxc-checkpoint -n 101 -r --foreground -D /var/lib/vz/dump' failed: exit code 1\n",
    );
    outputOf('pct start 101');
    expect(outputOf('pct resume 101; pct suspend 101; pct status 101')).toBe(
      `CT 101 already running
command 'lxc-checkpoint -n 101 -s -D /var/lib/vz/dump' failed: exit code 1
status: running
`,
    );
  });
});

describe('pct fsck and fstrim', () => {
  it('operate on the file system in an image', () => {
    const lab = onLocal();
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('pct fsck 101')).toMatch(/^\/var\S+: clean, \d+\/262144 files, \d+\/1048576 blocks\n$/);
    expect(outputOf('pct fstrim 101')).toMatch(/^\S+\/rootfs\/: 3\.4 GiB \(\d+ bytes\) trimmed\n$/);
    expect(outputOf('pct start 101; pct fsck 101')).toBe('cannot run fsck when container is running\n');
  });
});

describe('pct console', () => {
  function type(lab: Shell, data: string): string {
    const before = lab.world.output.length;
    lab.simulation.apply({ kind: 'shell.type', session: 'PMX1', data });
    lab.advance(5000);
    return lab.shown('PMX1', before);
  }

  it('asks for a user name and password, and exits on Ctrl+a q', () => {
    const lab = onLocal('--password secret --start 1');
    expect(lab.run('PMX1', 'pct console 101', 1000).text).toBe(`
Connected to tty 1
Type <Ctrl+a q> to exit the console, <Ctrl+a Ctrl+a> to enter Ctrl+a itself

Debian GNU/Linux 13 dns1 tty1

dns1 login: `);
    expect(type(lab, 'roox\u007ft\r')).toBe('roox\b \bt\nPassword: ');
    expect(type(lab, 'wrong\r')).toBe('\n\nLogin incorrect\ndns1 login: ');
    type(lab, 'root\rsecret\r');
    expect(lab.run('PMX1', 'hostname').text).toBe('dns1\n');
    expect(lab.run('PMX1', 'exit', 1000).text).toContain('dns1 login: ');
    expect(type(lab, '\u0001q')).toBe('\n');
    expect(lab.run('PMX1', 'hostname').text).toBe('PMX1\n');
  });

  it('rejects the login if no password is set, and needs a running container', () => {
    const lab = onLocal();
    expect(lab.run('PMX1', 'pct console 101')).toMatchObject({
      text: 'lxc-console: 101: ../src/lxc/tools/lxc_console.c: lxc_console_main: 130 101 is not running\n',
      exitCode: 1,
    });
    lab.run('PMX1', 'pct start 101; pct console 101 --escape ^b', 5000);
    expect(type(lab, 'root\r\r')).toContain('Login incorrect');
    type(lab, '\u0002q');
    expect(lab.run('PMX1', 'hostname').text).toBe('PMX1\n');
  });
});
