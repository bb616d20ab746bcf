import { expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

it.each([
  ['sync', 'kept\n'],
  [':', 'cat: /tank/a: No such file or directory\n'],
])('a file that was just written survives a reset only after sync (command: %s)', (command, text) => {
  const on = openShell('pair');
  on.run('PMX1', `zpool create tank sda; echo kept > /tank/a; ${command}`);
  on.fault({ kind: 'reset', host: 'PMX1' });
  on.advance(120_000);
  on.open('PMX1');
  on.run('PMX1', 'zpool import -f tank');
  expect(on.run('PMX1', 'cat /tank/a').text).toBe(text);
});

it('sync reports a missing file', () => {
  const on = openShell('pair');
  expect(on.run('PMX1', 'sync /nix')).toMatchObject({
    text: "sync: error opening '/nix': No such file or directory\n",
    exitCode: 1,
  });
});
