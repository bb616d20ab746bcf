import { describe, expect, it } from 'vitest';
import { smallWorldShell } from './small-world.ts';

const took = (real: string) => `\nreal\t${real}\nuser\t0m0.000s\nsys\t0m0.000s\n`;

/** Command line → what bash 5.2 prints, on a machine where computing takes no time. */
const PRINTED: readonly (readonly [string, string])[] = [
  ['time sleep 2', took('0m2.000s')],
  ['time sleep 83.25 | cat', took('1m23.250s')],
  ['time -p sleep 1.259', 'real 1.25\nuser 0.00\nsys 0.00\n'],
  ['time -- echo a', 'a\nreal 0.00\nuser 0.00\nsys 0.00\n'],
  ['time', took('0m0.000s')],
  ['time; echo a', `${took('0m0.000s')}a\n`],
  ['time time echo a', `a\n${took('0m0.000s')}`],
  ['time { sleep 1; echo a; } 2>/dev/null', `a\n${took('0m1.000s')}`],
  ['time ! false; echo $?', `${took('0m0.000s')}0\n`],
  ['! time; echo $?', `${took('0m0.000s')}1\n`],
  ['time (exit 3); echo $?', `${took('0m0.000s')}3\n`],
  ['if time; then echo y; fi', `${took('0m0.000s')}y\n`],
  ['f() { time return 4; }; f; echo $?', '4\n'],
  ['bash -c "time exit 3"; echo $?', `${took('0m0.000s')}3\n`],
  ["TIMEFORMAT='%P %% %0R %1lR %'; time sleep 61.5", '0.00 % 61 1m1.5s %\n'],
  ['TIMEFORMAT=; time sleep 1', ''],
  ["TIMEFORMAT='%x a'; time true; echo $?", "-bash: TIMEFORMAT: `x': invalid format character\n0\n"],
  ['type time', 'time is a shell keyword\n'],
  ['time | cat', "-bash: syntax error near unexpected token `|'\n"],
  ['x=1 time echo', '-bash: time: command not found\n'],
];

describe('time', () => {
  it.each(PRINTED)('%s', (line, printed) => {
    expect(smallWorldShell().type('PMX1', line, 100_000).text).toBe(printed);
  });

  it('also reports the duration of an interrupted command', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'time sleep 100', 4_500);
    expect(shell.pressKey('PMX1', 'ctrl-c', 0).text).toBe(took('0m4.500s'));
  });
});
