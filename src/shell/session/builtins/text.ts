/** The builtins `echo`, `printf`, `:`, `true` and `false`. */

import { setVariable } from '../../environment.ts';
import { echoText, formatPrintf } from '../../programs/printf.ts';
import { syncProgram } from '../../sync-program.ts';
import { type Builtin, printError } from '../shell.ts';

export const textBuiltins: readonly Builtin[] = [
  {
    name: 'echo',
    run: (shell, args) =>
      syncProgram(() => {
        shell.streams.stdout.write(echoText(args));
        return 0;
      }),
  },
  {
    name: 'printf',
    run: (shell, args) =>
      syncProgram(() => {
        const [variable, rest] = args[0] === '-v' ? [args[1], args.slice(2)] : [undefined, args];
        const [format, ...values] = rest[0] === '--' ? rest.slice(1) : rest;
        if (format === undefined) {
          shell.streams.stderr.write('printf: usage: printf [-v var] format [arguments]\n');
          return 2;
        }
        const { text, errors } = formatPrintf(format, values);
        if (variable === undefined) shell.streams.stdout.write(text);
        else setVariable(shell.environment, variable, text);
        for (const error of errors) printError(shell, `printf: ${error}`);
        return errors.length === 0 ? 0 : 1;
      }),
  },
  {
    name: ':',
    run: () =>
      syncProgram(() => {
        return 0;
      }),
  },
  {
    name: 'true',
    run: () =>
      syncProgram(() => {
        return 0;
      }),
  },
  {
    name: 'false',
    run: () =>
      syncProgram(() => {
        return 1;
      }),
  },
];
