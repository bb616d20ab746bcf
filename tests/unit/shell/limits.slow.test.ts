import { describe, expect, it } from 'vitest';
import { openShell } from '../support/shell.ts';

const run = (line: string) => openShell().run('PMX1', line);

describe('large input within the limits', () => {
  it.each([
    ['echo {1..200}{1..200} | wc -w', '40000'],
    ['for i in {1..20000}; do echo $i; done | tail -1', '20000'],
    ["printf '%20000s' x | wc -c", '20000'],
    ["printf '%.150s' $(seq -s, 100) | wc -c", '150'],
    ["seq 100000 | awk '{ s += $1 } END { print s }'", '5000050000'],
    ['yes | head -n 100000000 | wc -l', '100000000'],
    ['seq 9000 | head -n 5000 | tail -1', '5000'],
    ['mkdir d; touch d/f{1..9000}; mv d e; rm e/f1*; ls e | wc -l', '7889'],
    ['mkdir -p d/{a,b,c}; rmdir d/a; mv d/b .; touch d/a; stat -c %h d', '3'],
    ['echo "$[4 * 1024*1024*1024]"', '4294967296'],
  ])('%s', (line, output) => {
    expect(run(line)).toMatchObject({ exitCode: 0, text: `${output}\n` });
  });
});

describe('past a limit, the line stops with a message and prints no result', () => {
  const TEXT = 'more than 8 MiB of text';
  it.each([
    ['seq 1000000000 | tail -1', TEXT],
    ['seq 1000000000 > f 2> /dev/null', TEXT],
    ['echo x > f; for i in {1..40}; do cat f f > g; mv g f; done', TEXT],
    ['x=a; while true; do x=$x$x; done', TEXT],
    ["printf '%999999999s' x | wc -c", TEXT],
    ["echo $(bash -c 'printf %999999999s x' | wc -c)", TEXT],
    ["ssh PMX2 'printf %999999999s x' | wc -c", TEXT],
    ['echo {1..9999}{1..9999} | wc -w', 'more than 50000 words'],
    ['touch f{1..13000}', 'more than 12000 files on one host'],
    ['head -c 2M /dev/urandom > f; grep -c a f', 'too much binary data to read as text'],
    ["awk 'BEGIN { while (1) i++ } END { print i }'", 'the awk program needs too many steps'],
    ["echo a | sed ':a;ba'", 'the sed script needs too many steps'],
    [`echo ${'a'.repeat(40)}b | grep -cE '^(a+)+\\1$'`, 'the regular expression needs too many steps'],
    ['printf %8000000s x', 'too much output for the terminal'],
    [
      'for i in {1..20}; do printf %8000000s x > f$i; done',
      'more than 96 MiB of text since the cluster was reset',
    ],
  ])('%s', (line, cause) => {
    const terminal = openShell('pair');
    expect(terminal.run('PMX1', `${line}; echo next`)).toMatchObject({
      exitCode: 1,
      text: `Quorate: simulator limit reached, command stopped: ${cause}\n`,
    });
    expect(terminal.run('PMX1', 'echo alive').text).toBe('alive\n');
    expect(terminal.world.shell.coroutines).toEqual([]);
  });
});
