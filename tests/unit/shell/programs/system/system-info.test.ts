import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('top', () => {
  it('agrees with ps and free, and lists the busiest process first', () => {
    const on = openShell('pair');
    const { text } = on.run('PMX1', 'top -b -n1');
    const [head = '', tasks = '', , memory = '', swap = ''] = text.split('\n');
    expect(head).toMatch(/^top - 09:00:00 up 3 min, {2}1 user, {2}load average: /);
    const processes = Number(on.run('PMX1', 'ps -e --no-headers | wc -l').text);
    expect(Number(/(\d+) total/.exec(tasks)?.[1])).toBe(processes);
    const mib = (line: string) => Math.floor(Number(/([\d.]+) total/.exec(line)?.[1]));
    const free = on.run('PMX1', "free -m | awk 'NR > 1 { print $2 }'").text.trim().split('\n').map(Number);
    expect(Math.abs(mib(memory) - (free[0] ?? 0))).toBeLessThanOrEqual(1);
    expect(Math.abs(mib(swap) - (free[1] ?? 0))).toBeLessThanOrEqual(1);
    const shares = text
      .split('\n')
      .slice(7, -1)
      .map((line) => Number(line.trim().split(/\s+/)[8]));
    expect(shares).toHaveLength(processes);
    expect(shares).toEqual(shares.toSorted((a, b) => b - a));
  });

  it('runs until interrupted, or for the given number of iterations', () => {
    const on = openShell('pair');
    on.run('PMX1', 'top', 7_000);
    expect(on.pressKey('PMX1', 'ctrl-c')).toMatchObject({ exitCode: 0 });
    on.run('PMX1', 'top', 7_000);
    expect(on.run('PMX1', 'q')).toMatchObject({ exitCode: 0, mode: 'prompt' });
    expect(on.run('PMX1', 'top -b -n3 -d2 | grep -c ^top').text).toBe('3\n');
    expect(on.run('PMX1', 'top -b -n0')).toMatchObject({ exitCode: 1 });
  });
});

describe('dmesg', () => {
  it('shows what the kernel wrote to the journal in this boot', () => {
    const on = openShell('pair');
    on.fault({ kind: 'unplug', host: 'PMX1', nic: 'eno2' });
    on.advance(5_000);
    const lines = on.run('PMX1', 'dmesg').text.trim().split('\n');
    expect(lines[0]).toMatch(/^\[ {4}0\.000000\] Linux version 7\.0/);
    expect(lines.at(-1)).toMatch(/^\[ {2}1\d\d\.\d{6}\] ixgbe 0000:03:00\.1 eno2: NIC Link is Down$/);
    expect(on.run('PMX1', 'dmesg -t | wc -l').text).toBe(on.run('PMX1', 'journalctl -k | wc -l').text);
    expect(on.run('PMX1', 'dmesg -T | head -1').text).toMatch(/^\[Mon Mar {2}2 08:57:00 2026\] Linux/);
    expect(on.run('PMX1', 'dmesg -l notice').text).toMatch(
      /Linux version(?!.*NIC Link).*Attached SCSI disk/s,
    );
  });
});

describe('hostnamectl', () => {
  it("shows the host's details, and changes its hostname", () => {
    const on = openShell('pair');
    const { text } = on.run('PMX1', 'hostnamectl');
    expect(text).toMatch(/^ Static hostname: PMX1\n/);
    expect(text).toContain('\nOperating System: Debian GNU/Linux 13 (trixie)\n          Kernel: Linux 7.0');
    expect(text).toContain(`Machine ID: ${on.run('PMX1', 'cat /etc/machine-id').text}`);
    on.run('PMX1', 'hostname other');
    expect(on.run('PMX1', 'hostnamectl').text).toContain('\nTransient hostname: other\n');
    on.run('PMX1', 'hostnamectl hostname third');
    expect(on.run('PMX1', 'hostname; cat /etc/hostname; hostnamectl hostname').text).toBe(
      'third\nthird\nthird\n',
    );
    expect(on.run('PMX1', "hostnamectl set-hostname 'a b'")).toMatchObject({ exitCode: 1 });
  });
});
