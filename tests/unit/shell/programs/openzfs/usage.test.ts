import { expect, test } from 'vitest';
import { smallWorldShell } from '../../small-world.ts';

test('a subcommand with a missing argument names it and prints its usage', () => {
  const shell = smallWorldShell();
  expect(shell.type('PMX1', 'zpool attach tank').text).toBe(
    'missing <device> specification\nusage:\n' +
      '\tattach [-fsw] [-o property=value] <pool> <vdev> <new-device>\n',
  );
  expect(shell.session('PMX1').lastExit).toBe(2);
});

test('--help exits with 0, and an unknown command prints the help and exits with 2', () => {
  const shell = smallWorldShell();
  const help = shell.type('PMX1', 'zfs --help').text;
  expect(help).toMatch(
    /^usage: zfs command args \.\.\.\nwhere 'command' is one of the following:\n\n\tversion/,
  );
  expect(shell.session('PMX1').lastExit).toBe(0);
  expect(shell.type('PMX1', 'zfs lsit').text).toBe(`unrecognized command 'lsit'\n${help}`);
  expect(shell.session('PMX1').lastExit).toBe(2);
});

test('the usage of zfs list includes the property table, but that of zfs destroy does not', () => {
  const shell = smallWorldShell();
  expect(shell.type('PMX1', 'zfs list -o nosuch').text).toMatch(
    /^bad property list: invalid property 'nosuch'\n.*\tcompression {12}YES {6}YES {3}on \| off/s,
  );
  expect(shell.type('PMX1', 'zfs destroy').text).toMatch(/^missing dataset argument\n.*run: zfs set\|get\n/s);
});

test('aliases behave like their subcommands', () => {
  const shell = smallWorldShell();
  expect(shell.type('PMX1', 'zfs recv').text).toBe(shell.type('PMX1', 'zfs receive').text);
  expect(shell.type('PMX1', 'zfs snap').text).toBe(shell.type('PMX1', 'zfs snapshot').text);
});

test('invalid names get a different error from nonexistent ones', () => {
  const shell = smallWorldShell();
  expect(shell.type('PMX1', 'zfs rollback tank').text).toBe(
    "cannot open 'tank': missing '@' delimiter in snapshot name\n",
  );
  expect(shell.type('PMX1', 'zfs rollback tank@a').text).toBe(
    "cannot open 'tank@a': dataset does not exist\n",
  );
  expect(shell.type('PMX1', 'zpool scrub tank').text).toBe("cannot open 'tank': no such pool\n");
});

test('zpool help shows the man page', () => {
  const shell = smallWorldShell();
  expect(shell.type('PMX1', 'zpool help').text).toMatch(/^ZPOOL\(8\)/);
});
