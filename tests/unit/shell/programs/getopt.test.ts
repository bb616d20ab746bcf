import { expect, test } from 'vitest';
import { type OptionTable, readOptions } from '#shell/programs/getopt.ts';

const TABLE: OptionTable = {
  short: 'fo:v',
  long: [
    { name: 'json', key: 'j' },
    { name: 'json-int', key: 'json-int' },
    { name: 'redact', key: 'd', argument: 'required' },
  ],
};

function read(line: string, table = TABLE) {
  const uses = readOptions(table, line.split(' '));
  const seen: string[] = [];
  for (let step = uses.next(); ; step = uses.next()) {
    if (step.done === true) return { seen, operands: step.value };
    const use = step.value;
    seen.push(use.kind === 'option' ? `${use.key}=${use.value}` : `${use.kind} ${use.letter}`);
  }
}

test('short options can be combined, and an argument can be attached to its option', () => {
  expect(read('-fv -ox=y -o z tank')).toEqual({
    seen: ['f=', 'v=', 'o=x=y', 'o=z'],
    operands: ['tank'],
  });
});

test('options may follow operands, up to --', () => {
  expect(read('tank -f -- -v').operands).toEqual(['tank', '-v']);
  expect(read('tank -f -- -v').seen).toEqual(['f=']);
});

test('a long option can be abbreviated as long as it is unambiguous', () => {
  expect(read('--red=a').seen).toEqual(['d=a']);
  expect(read('--json').seen).toEqual(['j=']);
  expect(read('--jso').seen).toEqual(['unknown ']);
});

test('a missing argument is distinguished from an unknown option only on request', () => {
  expect(read('-o').seen).toEqual(['unknown o']);
  expect(read('-o', { ...TABLE, reportsMissingValue: true }).seen).toEqual(['missing o']);
});
