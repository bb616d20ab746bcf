import { describe, expect, it } from 'vitest';
import { openShell } from '../support/shell.ts';

describe('a mistyped command', () => {
  const on = openShell('pair-qdevice');

  it.each([
    ['pve version', '"pveversion"'],
    ['pve --version', '"pveversion"'],
    ['pve cm status', '"pvecm"'],
    ['ha manager status', '"ha-manager"'],
    ['hamanager status', '"ha-manager"'],
    ['Zpool status', '"zpool"'],
    ['zpol status', '"zpool"'],
    ['zpoool status', '"zpool"'],
    ['pvemc status', '"pvecm"'],
    ['pvexm status', '"pveam" or "pvecm" or "pvesm"'],
    ['zpoolstatus', '"zpool status"'],
    ['qm-list', '"qm list"'],
  ])('%s gets the suggestion %s', (line, suggestion) => {
    expect(on.run('PMX1', line)).toMatchObject({
      text: `-bash: ${line.split(' ')[0]}: command not found\nQuorate: Did you mean ${suggestion}?\n`,
      exitCode: 127,
    });
  });

  it.each([
    ['PMX1', 'frobnicate'],
    ['PMX1', 'xy'],
    ['PMX1', 'pve version 2>&1 | cat'],
    ['zeuge', 'pve version'],
    ['zeuge', 'pvecm status'],
  ])('on %s, %s gets none', (host, line) => {
    expect(on.run(host, line).text).toBe(`-bash: ${line.split(' ')[0]}: command not found\n`);
  });

  it.each([
    ['cls', 'command not found', 'clear'],
    ['IPCONFIG /all', 'command not found', 'ip address'],
    ['Get-Process', 'command not found', 'ps aux'],
    ['dir', 'not simulated yet', 'ls'],
  ])('%s from Windows is answered with "%s" and the hint %s', (line, reason, hint) => {
    expect(on.run('PMX1', line).text).toBe(
      `-bash: ${line.split(' ')[0]}: ${reason}\nQuorate: Use "${hint}" instead.\n`,
    );
  });

  it('gets its suggestion in the language of the page', () => {
    on.simulation.apply({ kind: 'shell.open', session: 'tab', host: 'PMX1', lang: 'de' });
    expect(on.run('tab', 'pve version').text).toContain('Quorate: Meinten Sie „pveversion“?\n');
  });
});

describe('a mistyped name', () => {
  const on = openShell('pair-qdevice');
  on.run('PMX1', 'zpool create tank sda; pvesm add zfspool vmdata --pool tank; qm create 100');
  on.simulation.apply({ kind: 'shell.open', session: 'tab', host: 'PMX1', lang: 'en' });

  it.each([
    ['apt install -y corosync-qnet', 'corosync-qnetd'],
    ['apt instal corosync-qnetd', 'install'],
    ['qm strat 100', 'start'],
    ['pvecm qdevice setpu 192.0.2.20', 'setup'],
    ['zpool stauts', 'status'],
    ['zpool status tnak', 'tank'],
    ['zfs list tnk', 'tank'],
    ['pvesm set vmdta --nodes PMX1', 'vmdata'],
    ['systemctl restart corosnyc', 'corosync'],
    ['systemctl status pve-ha-lmr', 'pve-ha-lrm'],
    ['qm start 1000', '100'],
    ['qm migrate 100 PXM2', 'PMX2'],
    ['qm migrate 100 pmx2', 'PMX2'],
  ])('in %s gets the suggestion %s', (line, name) => {
    const { text } = on.run('tab', line);
    expect(text.match(/^Quorate: .*/gm), text).toEqual([`Quorate: Did you mean "${name}"?`]);
  });

  it.each(['zpool status backup', 'zpool create tank2 sdz', 'cat /etc/tank1', 'qm start 555'])(
    'is not seen in %s',
    (line) => expect(on.run('tab', line).text).not.toContain('Did you mean'),
  );

  it.each(['htop', 'nvtop', 'htpo'])('%s is a package that may be real, but is not simulated', (name) => {
    expect(on.run('tab', `apt install ${name}`).text).toContain('not simulated');
  });
});
