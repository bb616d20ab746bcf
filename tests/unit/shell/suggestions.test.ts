import { describe, expect, it } from 'vitest';
import { Console } from './programs/system/console.ts';

describe('a mistyped command', () => {
  const on = new Console('pair-qdevice');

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

  it('gets its suggestion in the language of the page', () => {
    on.simulation.apply({ kind: 'shell.open', session: 'tab', host: 'PMX1', lang: 'de' });
    expect(on.run('tab', 'pve version').text).toContain('Quorate: Meinten Sie „pveversion“?\n');
  });
});
