import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('the property value auto', () => {
  const on = openShell('pair');
  const run = (line: string) => on.run('PMX1', line).text;
  const stored = (property: string, name: string) => run(`zfs get -Hpo value ${property} ${name}`).trim();
  run('zpool create tank mirror sda sdb; zfs create tank/fs; zfs create -V 64M tank/thick');
  run('zfs create -s -V 64M tank/thin; zfs snapshot tank/thin@1');

  it.each([
    ['dnodesize', 'tank/fs'],
    ['org.example:mode', 'tank/fs'],
    ['org.example:mode', 'tank/thick'],
  ])('stays a word in %s of %s', (property, name) => {
    expect(run(`zfs set ${property}=auto ${name}`)).toBe('');
    expect(stored(property, name)).toBe('auto');
  });

  it.each([
    'zfs create -s -V 64M tank/new; zfs set refreservation=auto tank/new',
    'zfs create -s -V 64M -o refreservation=auto tank/new',
    'zfs clone -o refreservation=auto tank/thin@1 tank/new',
  ])('reserves as much as a thick volume has: %s', (line) => {
    run('zfs destroy -r tank/new');
    expect(run(line)).toBe('');
    expect(stored('refreservation', 'tank/new')).toBe(stored('refreservation', 'tank/thick'));
  });

  it.each(['quota', 'reservation', 'recordsize'])('is refused for %s', (property) => {
    expect(run(`zfs set ${property}=auto tank/fs`)).toBe(
      `cannot set property for 'tank/fs': 'auto' is invalid value for '${property}'\n`,
    );
  });
});
