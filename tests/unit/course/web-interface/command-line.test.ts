import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { changedOptions, commandLine, readArguments } from '#course/web-interface/command-line.ts';
import { statementsOf } from '#course/web-interface/statements.ts';

describe('command lines of dialogs', () => {
  test('any text is quoted as a single argument', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1, unit: 'grapheme' }), (comment) => {
        const [statement, ...others] = statementsOf(commandLine(['pvesr', 'update'], { comment }));
        expect(others).toEqual([]);
        expect(statement.commands).toEqual([['pvesr', 'update', '--comment', comment]]);
      }),
    );
  });

  test('an emptied setting is deleted, and read back as empty', () => {
    const line = commandLine(
      ['pvesr', 'update'],
      changedOptions({ rate: '5', comment: 'a' }, { rate: '', comment: 'a' }),
    );
    expect(line).toBe('pvesr update --delete rate');
    expect(readArguments(line.split(' '), 'pvesr update', { options: ['rate', 'delete'] }).options).toEqual({
      rate: '',
    });
  });

  test('a command with an unknown option is rejected instead of losing the option', () => {
    expect(readArguments(['qm', 'start', '100', '--skiplock'], 'qm start')).toBeUndefined();
  });

  test('a switch takes a value only if one follows', () => {
    const read = (line) => readArguments(line.split(' '), 'qm migrate', { switches: ['online'] });
    expect(read('qm migrate --online 100 PMX2')).toEqual({
      positional: ['100', 'PMX2'],
      options: { online: '1' },
    });
    expect(read('qm migrate 100 PMX2 -online no').options).toEqual({ online: '0' });
  });

  test.each([
    'qm start $id',
    'qm start 100 > log',
    'for i in 1; do qm start $i; done',
    "qm start '100",
    'false || qm start 100',
  ])('only the shell can run: %s', (line) =>
    expect(statementsOf(line)).toMatchObject([{ commands: undefined }]),
  );
});
