import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const MODIFIED =
  'cannot receive incremental stream: destination tank/copy has been modified\nsince most recent snapshot\n';

/** Creates a dataset and a received copy, with one more snapshot left to send. */
function withCopy(options = ''): Shell {
  const on = openShell('pair');
  on.run('PMX1', `zpool create ${options} tank mirror sda sdb; zfs create tank/fs; echo 1 > /tank/fs/a`);
  on.run('PMX1', 'zfs snapshot tank/fs@1; zfs send tank/fs@1 | zfs recv tank/copy; zfs snapshot tank/fs@2');
  return on;
}

const sendIncrement = (on: Shell) => on.run('PMX1', 'zfs send -i @1 tank/fs@2 | zfs recv tank/copy');

describe('atime', () => {
  it.each(['ls /tank/copy', 'cat /tank/copy/a'])(
    'marks the destination as modified after %s',
    (readCommand) => {
      const on = withCopy();
      on.run('PMX1', readCommand);
      expect(sendIncrement(on)).toMatchObject({ text: MODIFIED, exitCode: 1 });
    },
  );

  it.each([
    ['the destination was not read', '', 'ls /tank/fs'],
    ['it keeps no such times', '-O atime=off', 'ls /tank/copy'],
    ['it was read-only', '', 'zfs set readonly=on tank; ls /tank/copy; zfs inherit readonly tank'],
  ])('does not modify the destination if %s', (_, options, readCommand) => {
    const on = withCopy(options);
    on.run('PMX1', readCommand);
    expect(sendIncrement(on)).toMatchObject({ text: '', exitCode: 0 });
  });

  it('is updated once after a change, or on every access without relatime', () => {
    const on = withCopy();
    on.run('PMX1', 'ls /tank/fs; zfs snapshot tank/fs@3; zfs send tank/fs@3 | zfs recv tank/other');
    on.run('PMX1', 'ls /tank/other; zfs snapshot tank/fs@4');
    const send = 'zfs send -i @3 tank/fs@4 | zfs recv tank/other';
    expect(on.run('PMX1', send).exitCode).toBe(0);
    on.run('PMX1', 'zfs set relatime=off tank; ls /tank/other; zfs snapshot tank/fs@5');
    expect(on.run('PMX1', 'zfs send -i @4 tank/fs@5 | zfs recv tank/other')).toMatchObject({ exitCode: 1 });
  });
});
