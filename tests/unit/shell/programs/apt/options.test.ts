import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

function withQnetd(): Shell {
  const on = openShell('empty-pair');
  on.run('zeuge', 'apt install -y corosync-qnetd');
  return on;
}

const hasStore = (on: Shell): boolean => on.run('zeuge', 'ls /etc/corosync/qnetd/nssdb').exitCode === 0;

describe('reinstalling a package', () => {
  it.each([
    ['apt reinstall', 'Installing: 0, Reinstalling: 1, Removing: 0'],
    ['apt-get install --reinstall', '0 newly installed, 1 reinstalled, 0 to remove'],
  ])('with %s unpacks it again, restarts its service and keeps its certificates', (command, summary) => {
    const on = withQnetd();
    const pid = on.world.os.zeuge?.units['corosync-qnetd']?.pid;
    const { text, exitCode } = on.run('zeuge', `${command} corosync-qnetd`);
    expect(exitCode).toBe(0);
    expect(text).toContain(summary);
    expect(text).toContain('Unpacking corosync-qnetd (3.0.3-2) over (3.0.3-2) ...\n');
    expect(text).not.toMatch(/newest|previously unselected|Creating new CA|Created symlink/);
    expect(on.world.os.zeuge?.units['corosync-qnetd']?.active).toBe('active');
    expect(on.world.os.zeuge?.units['corosync-qnetd']?.pid).not.toBe(pid);
  });

  it('leaves a disabled and stopped service alone', () => {
    const on = withQnetd();
    on.run('zeuge', 'systemctl disable --now corosync-qnetd');
    expect(on.run('zeuge', 'apt reinstall corosync-qnetd').text).toContain('not starting it');
    expect(on.world.os.zeuge?.units['corosync-qnetd']).toMatchObject({ active: 'inactive', enabled: false });
  });

  it('is not simulated for a package that the simulated archive lacks', () => {
    expect(openShell('pair').run('PMX1', 'apt reinstall pve-manager').text).toContain('not simulated');
  });
});

describe('the options of apt', () => {
  it.each([
    ['remove -y', true],
    ['remove -y --purge', false],
    ['autoremove -y --purge', false],
  ])('"%s" keeps the certificates: %s', (words, isKept) => {
    const on = withQnetd();
    expect(on.run('zeuge', `apt ${words} corosync-qnetd`).text.includes('corosync-qnetd*')).toBe(!isKept);
    expect(on.world.os.zeuge?.packages['corosync-qnetd']).toBeUndefined();
    expect(hasStore(on)).toBe(isKept);
  });

  it('-s lists the steps', () => {
    const on = withQnetd();
    expect(on.run('zeuge', 'apt-get -s purge corosync-qnetd').text).toMatch(
      /not upgraded\.\nPurg corosync-qnetd \[3\.0\.3-2\]\n$/,
    );
    expect(on.run('PMX1', 'apt -s install corosync-qdevice').text).toMatch(
      /^Inst corosync-qdevice \(3\.0\.3-2 Debian:13\.\d+\/stable \[amd64\]\)\nConf /m,
    );
    expect(hasStore(on)).toBe(true);
  });

  it('-qq asks nothing and leaves only the messages of dpkg', () => {
    const { text, exitCode } = openShell('empty-pair').run('zeuge', 'apt-get -qq install corosync-qnetd');
    expect(exitCode).toBe(0);
    expect(text).toMatch(/^Selecting previously unselected package/);
  });

  it('upgrade installs the packages that it is given', () => {
    const on = openShell('empty-pair');
    on.run('zeuge', 'apt upgrade -y corosync-qnetd');
    expect(on.world.os.zeuge?.packages['corosync-qnetd']).toBeDefined();
  });

  it.each([
    ['install --installed corosync-qnetd', 'option --installed is not understood'],
    ['list -y', "option 'y' [from -y] is not understood"],
    ['update -s', "option 's' [from -s] is not understood"],
    ['update corosync', 'The update command takes no arguments'],
  ])('refuses "%s"', (words, message) => {
    const { text, exitCode } = openShell('empty-pair').run('zeuge', `apt ${words}`);
    expect(text).toContain(message);
    expect(exitCode).toBe(100);
  });
});
