import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

describe('pveversion', () => {
  const { run } = openShell('pair');

  it('prints manager and kernel', () => {
    expect(run('PMX1', 'pveversion')).toMatchObject({
      stdout: expect.stringMatching(
        /^pve-manager\/9\.2\.11\/[0-9a-f]{16} \(running kernel: 7\.0\.14-14-pve\)\n$/,
      ),
      exitCode: 0,
    });
  });

  it('lists the packages in detail, by name', () => {
    const lines = run('PMX1', 'pveversion -v').stdout.trimEnd().split('\n');
    expect(lines[0]).toBe('proxmox-ve: 9.2.0 (running kernel: 7.0.14-14-pve)');
    expect(lines[1]).toMatch(/^pve-manager: 9\.2\.11 \(running version: 9\.2\.11\/[0-9a-f]{16}\)$/);
    expect(lines.slice(2)).toEqual(lines.slice(2).toSorted());
    expect(lines).toContainEqual(expect.stringMatching(/^pve-cluster: 9\.1\.6$/));
  });

  it('rejects an unknown option', () => {
    expect(run('PMX1', 'pveversion --all')).toMatchObject({
      stderr: 'USAGE: pveversion [--verbose]\n',
      exitCode: 255,
    });
  });

  it.each([
    ['pair-8.4', 'pve-manager/8.4.1/'],
    ['pair-7.3', 'pve-manager/7.3-3/'],
  ] as const)('prints the release of the scenario %s', (scenario, version) => {
    const older = openShell(scenario);
    expect(older.run('PMX2', 'pveversion').stdout).toContain(version);
    expect(older.run('PMX2', 'cat /etc/pve/corosync.conf').stdout).not.toContain('token_coefficient');
  });

  it('is not installed on a host without Proxmox VE', () => {
    expect(run('zeuge', 'pveversion').exitCode).toBe(127);
  });
});
