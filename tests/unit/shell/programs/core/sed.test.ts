import { expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const on = openShell();
const sed = (args: string) => on.run('PMX1', `printf 'a\\nb\\na\\n' > f; sed ${args}`).text;

// The results of GNU sed 4.9.
it.each([
  ["-i '0,/a/s//x/' f; cat f", 'x\nb\na\n'],
  ["'1,/a/d' f", ''],
  ["'/b/s//[&]/' f", 'a\n[b]\na\n'],
  ["-n '1~2=' f", '1\n3\n'],
  ["'/b/a\\  x\\ty\\nz' f", 'a\nb\n  x\ty\nz\na\n'],
  ["'/a/{s/a/A/;b};s/$/!/' f", 'A\nb!\nA\n'],
  ["':x;/a/{s/a/A/;tx}' f", 'A\nb\nA\n'],
  ["'s/[/a]/\\x41/ g' f", 'A\nb\nA\n'],
  ['-i.bak 2,3d f; cat f f.bak', 'a\na\nb\na\n'],
  ['s//x/ f', 'sed: -e expression #1, char 0: no previous regular expression\n'],
  ['0d f', 'sed: -e expression #1, char 2: invalid usage of line address 0\n'],
  ["'s/b/\\1/' f", "sed: -e expression #1, char 7: invalid reference \\1 on `s' command's RHS\n"],
])('sed %s', (args, text) => {
  expect(sed(args)).toBe(text);
});

it.each(["'w out'", "'s/a/b/w out'", 's/a/date/e', 's/a/b/M', '1,~2d', '-z p'])(
  'sed %s is not simulated',
  (script) => {
    expect(sed(`${script} f`)).toMatch(/^sed .*: not simulated yet\n$/);
  },
);
