/** Builtins that leave loops, functions and shells, and those that run other commands. */

import { exitMessageOf } from '../../container.ts';
import { readFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { strerror } from '../../strerror.ts';
import { syncProgram } from '../../sync-program.ts';
import type { ProgramRun } from '../../types.ts';
import { findProgram } from '../lookup.ts';
import { pathContextOf } from '../path-context.ts';
import { runProgram } from '../process.ts';
import { type Builtin, Jump, printError, type Shell, ShellExit } from '../shell.ts';
import { isUnsimulatedProgram } from '../unsimulated-programs.ts';

/** Parses an exit code argument, printing bash's error if it is not a number. */
function exitCodeOf(shell: Shell, name: string, word: string | undefined): number {
  if (word === undefined) return shell.environment.lastExit;
  if (/^[-+]?\d+$/.test(word)) return Number(BigInt.asUintN(8, BigInt(word.replace('+', ''))));
  printError(shell, `${name}: ${word}: numeric argument required`);
  return 2;
}

function exit(name: string): Builtin {
  return {
    name,
    run: (shell, args) =>
      syncProgram(() => {
        const isLogin = shell.environment === shell.session;
        if (isLogin) shell.streams.stderr.write(exitMessageOf(shell.session));
        throw new ShellExit(exitCodeOf(shell, name, args[0]));
      }),
  };
}

function leaveLoop(kind: 'break' | 'continue'): Builtin {
  return {
    name: kind,
    run: (_shell, args) =>
      syncProgram(() => {
        throw new Jump(kind, Math.max(1, Number.parseInt(args[0] ?? '1', 10) || 1));
      }),
  };
}

function* source(shell: Shell, name: string, args: readonly string[]): ProgramRun {
  const [path, ...parameters] = args;
  if (path === undefined) {
    printError(shell, `${name}: filename argument required`);
    shell.streams.stderr.write(`${name}: usage: ${name} filename [arguments]\n`);
    return 2;
  }
  const text = readFile(pathContextOf(shell), path);
  if (!text.ok) {
    printError(
      shell,
      text.errno === 'EISDIR' ? `${name}: ${path}: is a directory` : `${path}: ${strerror(text.errno)}`,
    );
    return 1;
  }
  if (parameters.length > 0) shell.environment.parameters = parameters;
  return yield* shell.runtime.interpret({ ...shell, label: path, depth: shell.depth + 1 }, text.value);
}

/** Runs a builtin or program, bypassing shell functions. */
function* runCommand(shell: Shell, words: readonly string[]): ProgramRun {
  const [name, ...args] = words;
  if (name === undefined) return 0;
  const builtin = shell.runtime.builtins.get(name);
  if (builtin) return yield* builtin.run(shell, args);
  const program = findProgram(shell, name);
  if (program) return yield* runProgram(shell, program, args, shell.environment.env);
  printError(
    shell,
    `${name}: ${isUnsimulatedProgram(shell, name) ? 'not simulated yet' : 'command not found'}`,
  );
  return 127;
}

export const controlBuiltins: readonly Builtin[] = [
  exit('exit'),
  exit('logout'),
  leaveLoop('break'),
  leaveLoop('continue'),
  {
    name: 'return',
    run: (shell, args) =>
      syncProgram(() => {
        throw new Jump('return', exitCodeOf(shell, 'return', args[0]));
      }),
  },
  { name: 'source', run: (shell, args) => source(shell, 'source', args) },
  { name: '.', run: (shell, args) => source(shell, '.', args) },
  {
    name: 'eval',
    isResumable: true,
    *run(shell, args) {
      return yield* shell.runtime.interpret({ ...shell, depth: shell.depth + 1 }, args.join(' '));
    },
  },
  {
    name: 'command',
    *run(shell, args) {
      if (args[0] !== '-v' && args[0] !== '-V') return yield* runCommand(shell, args);
      const name = args[1] ?? '';
      const program = findProgram(shell, name);
      const isOwn = shell.runtime.builtins.has(name) || Object.hasOwn(shell.environment.functions, name);
      if (!program && !isOwn && isUnsimulatedProgram(shell, name)) throw new NotSimulated(name);
      if (!program && !isOwn) return 1;
      shell.streams.stdout.write(`${isOwn ? name : `${program?.directory ?? '/usr/bin'}/${name}`}\n`);
      return 0;
    },
  },
  { name: 'builtin', run: runCommand },
  {
    name: 'exec',
    *run(shell, args) {
      if (args.length === 0) return 0;
      throw new ShellExit(yield* runCommand(shell, args));
    },
  },
];
