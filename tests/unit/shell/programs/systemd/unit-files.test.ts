import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('unit files', () => {
  it.each(['watchdog-mux', 'systemd-journald', 'systemd-udevd', 'systemd-logind'])('%s is static', (unit) => {
    const on = openShell('pair');
    expect(on.run('PMX1', `systemctl is-enabled ${unit}`)).toMatchObject({ text: 'static\n', exitCode: 0 });
    expect(on.run('PMX1', `systemctl status ${unit} | head -2`).text).toContain(`${unit}.service; static)\n`);
    expect(on.run('PMX1', 'systemctl list-unit-files --state=static').text).toMatch(
      new RegExp(`^${unit}.service +static +- *$`, 'm'),
    );
    expect(on.run('PMX1', `systemctl disable ${unit}`).text).toContain('have no installation config');
    expect(on.world.os.PMX1?.units[unit]?.enabled).toBe(true);
  });

  it('shows a static unit as masked until it is unmasked', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'systemctl mask watchdog-mux; systemctl is-enabled watchdog-mux').text).toMatch(
      /\nmasked\n$/,
    );
    expect(on.run('PMX1', 'systemctl unmask watchdog-mux; systemctl is-enabled watchdog-mux').text).toMatch(
      /\nstatic\n$/,
    );
  });

  it('links a unit into its own target and under its alias', () => {
    expect(openShell('pair').run('PMX1', 'systemctl disable zfs-zed').text).toContain(
      "disable zfs-zed\nRemoved '/etc/systemd/system/zed.service'.\nRemoved '/etc/systemd/system/zfs.target.wants/zfs-zed.service'.\n",
    );
  });

  it('enables OSDs at run time, and lists only their template', () => {
    const on = openShell('trio-ceph');
    expect(on.run('PMX1', 'systemctl is-enabled ceph-osd@0').text).toBe('enabled-runtime\n');
    expect(on.run('PMX1', "systemctl list-unit-files --no-legend 'ceph-osd*'").text).toBe(
      'ceph-osd@.service indirect enabled\n',
    );
  });

  it.each([
    ['is-enabled cron', 1],
    ['is-enabled cron ssh', 0],
    ['is-enabled missing', 4],
    ['is-enabled missing ssh', 0],
    ['list-unit-files missing', 1],
  ])('"%s" ends with %i while cron is disabled', (words, exitCode) => {
    expect(openShell('pair').run('PMX1', `systemctl disable cron; systemctl ${words}`).exitCode).toBe(
      exitCode,
    );
  });
});
