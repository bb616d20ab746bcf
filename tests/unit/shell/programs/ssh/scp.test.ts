import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('scp', () => {
  it('copies to another node and prints one progress line', () => {
    const on = openShell('pair');
    const { text, exitCode } = on.run('PMX1', 'scp /etc/hosts PMX2:/tmp/');
    expect(exitCode).toBe(0);
    expect(text).toMatch(/^\rhosts +100% {2}\d{3} {3}\d+\.\dKB\/s {3}00:00 {5}\n$/);
    expect(on.run('PMX2', 'cat /tmp/hosts').text).toBe(on.run('PMX1', 'cat /etc/hosts').text);
  });

  it('expands a glob on the remote host', () => {
    const on = openShell('pair');
    on.run('PMX1', 'mkdir in; scp -q PMX2:/etc/host* in');
    expect(on.run('PMX1', 'ls in').text).toBe('hostname  hosts\n');
    expect(on.run('PMX1', 'cat in/hostname').text).toBe('PMX2\n');
  });

  it('takes time to transfer, and fails when the remote host goes down', () => {
    const on = openShell('pair');
    on.run('PMX1', 'truncate -s 4G big');
    on.run('PMX1', 'scp big PMX2:', 3000);
    expect(on.shown('PMX1')).toContain(' 18% ');
    on.fault({ kind: 'power-off', host: 'PMX2' });
    on.run('PMX1', 'echo $?', 3000);
    expect(on.shown('PMX1')).toContain('scp: Connection closed\n');
    expect(on.shown('PMX1')).toMatch(/255\n/);
  });

  it.each([
    ['scp nix PMX2:', 'scp: stat local "nix": No such file or directory\n', 255],
    ['scp PMX2:/nix .', 'scp: /nix: No such file or directory\n', 1],
    ['scp /etc PMX2:', 'scp: local "/etc" is not a regular file\nscp: failed to upload file /etc to .\n', 1],
    [
      'scp /etc/hosts PMX2:/nix/a',
      'scp: dest open "/nix/a": No such file or directory\nscp: failed to upload file /etc/hosts to /nix/a\n',
      1,
    ],
    [
      'scp /etc/hosts PMX7:',
      'ssh: Could not resolve hostname pmx7: Name or service not known\nscp: Connection closed\n',
      255,
    ],
  ])('%s', (line, text, exitCode) => {
    expect(openShell('pair').run('PMX1', line)).toMatchObject({ text, exitCode });
  });

  it('copies directories recursively, and local files like cp', () => {
    const on = openShell('pair');
    on.run('PMX1', 'scp -qr /etc/network PMX2:there; scp /etc/hosts here');
    expect(on.run('PMX2', 'ls there').text).toBe('interfaces  interfaces.d\n');
    expect(on.run('PMX1', 'diff here /etc/hosts && echo same').text).toBe('same\n');
  });
});

describe('a real program that the simulator lacks', () => {
  it('is reported as not simulated rather than not found', () => {
    const on = openShell('pair-qdevice');
    expect(on.run('PMX1', 'rsync a b')).toMatchObject({
      text: '-bash: rsync: not simulated yet\nQuorate: Use "scp" instead.\n',
      exitCode: 127,
    });
    expect(on.run('PMX1', 'rsnyc a b').text).toBe('-bash: rsnyc: command not found\n');
  });

  it('is not found on plain Debian if it belongs to Proxmox VE', () => {
    const on = openShell('pair-qdevice');
    expect(on.run('zeuge', 'pveum').text).toBe('-bash: pveum: command not found\n');
    expect(on.run('zeuge', 'tar').text).toBe('-bash: tar: not simulated yet\n');
  });
});
