import { expect, test } from 'vitest';
import { TestShell } from '../../small-world.ts';

test('a subcommand with a missing argument names it and prints its usage', () => {
  const typist = new TestShell();
  expect(typist.type('zpool attach tank')).toBe(
    'missing <device> specification\nusage:\n' +
      '\tattach [-fsw] [-o property=value] <pool> <vdev> <new-device>\n',
  );
  expect(typist.exitCode).toBe(2);
});

test('--help exits with 0, and an unknown command prints the help and exits with 2', () => {
  const typist = new TestShell();
  const help = typist.type('zfs --help');
  expect(help).toMatch(
    /^usage: zfs command args \.\.\.\nwhere 'command' is one of the following:\n\n\tversion/,
  );
  expect(typist.exitCode).toBe(0);
  expect(typist.type('zfs lsit')).toBe(`unrecognized command 'lsit'\n${help}`);
  expect(typist.exitCode).toBe(2);
});

test('the usage of zfs list includes the property table, but that of zfs destroy does not', () => {
  const typist = new TestShell();
  expect(typist.type('zfs list -o nosuch')).toMatch(
    /^bad property list: invalid property 'nosuch'\n.*\tcompression {12}YES {6}YES {3}on \| off/s,
  );
  expect(typist.type('zfs destroy')).toMatch(/^missing dataset argument\n.*run: zfs set\|get\n/s);
});

test('aliases behave like their subcommands', () => {
  const typist = new TestShell();
  expect(typist.type('zfs recv')).toBe(typist.type('zfs receive'));
  expect(typist.type('zfs snap')).toBe(typist.type('zfs snapshot'));
});

test('invalid names get a different error from nonexistent ones', () => {
  const typist = new TestShell();
  expect(typist.type('zfs rollback tank')).toBe(
    "cannot open 'tank': missing '@' delimiter in snapshot name\n",
  );
  expect(typist.type('zfs rollback tank@a')).toBe("cannot open 'tank@a': dataset does not exist\n");
  expect(typist.type('zpool scrub tank')).toBe("cannot open 'tank': no such pool\n");
});

test('zpool help shows the man page', () => {
  const typist = new TestShell();
  expect(typist.type('zpool help')).toMatch(/^ZPOOL\(8\)/);
});
