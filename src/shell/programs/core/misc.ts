/** Short programs: `clear`, `sleep`, `yes`, `tee`, `env` and `printenv`. */

import { byteLength, repeatedContent } from '#simulator/os/files/content.ts';
import { writeFile } from '../../files.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import { strerror } from '../../strerror.ts';
import type { Process } from '../../types.ts';
import type { Options } from '../options.ts';
import { parseSleepDuration } from './durations.ts';
import { GnuError, gnuProgram, missingOperand, quoted, syncGnuProgram, warn } from './gnu.ts';
import { shellQuoted } from './shell-quote.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    tee: { readonly files: readonly string[]; exitCode: number };
  }
}

const CLEAR_SCREEN = '\x1b[H\x1b[2J\x1b[3J';

export const clear = syncGnuProgram(
  { name: 'clear', synopsis: '', summary: { de: 'Bildschirm leeren', en: 'clear the screen' } },
  (process) => {
    process.out(CLEAR_SCREEN);
    return 0;
  },
);

export const sleep = gnuProgram(
  {
    name: 'sleep',
    synopsis: 'NUMBER[SUFFIX]...',
    summary: { de: 'eine bestimmte Zeit warten', en: 'wait for a given time' },
  },
  function* (process, options) {
    if (options.operands.length === 0) throw missingOperand('sleep');
    const spans = options.operands.map((text) => {
      const ms = parseSleepDuration(text);
      if (ms === undefined)
        throw new GnuError(`invalid time interval ${quoted(text)}\nTry 'sleep --help' for more information.`);
      return ms;
    });
    process.ensureState('begun', () => ({ kind: 'begun' }));
    yield { for: 'time', ms: spans.reduce((sum, ms) => sum + ms, 0) };
    return 0;
  },
);

/** Bytes that `yes` writes per millisecond. On a terminal it writes one line at a time. */
const YES_BYTES = 2 ** 22;

function wholeLines(text: string): number {
  const length = byteLength(text);
  return Math.ceil(YES_BYTES / length) * length;
}

export const yes = gnuProgram(
  {
    name: 'yes',
    synopsis: '[STRING]...',
    summary: { de: 'einen Text endlos ausgeben', en: 'print a string repeatedly' },
    stopsAtOperand: true,
  },
  function* (process, options) {
    const text = `${options.operands.join(' ') || 'y'}\n`;
    const piece = process.isTty ? text : repeatedContent(text, wholeLines(text));
    let isResumed = process.savedState('begun') !== undefined;
    process.ensureState('begun', () => ({ kind: 'begun' }));
    for (;;) {
      if (!isResumed) process.out(piece);
      isResumed = false;
      const isHeldUp = process.isTty || process.hasPipedOutput;
      yield isHeldUp ? { for: 'condition', isMet: () => true } : { for: 'time', ms: 1 };
    }
  },
);

/** Opens the output files of `tee`, truncating them unless `-a` is given. Prints an error for each unwritable file. */
function openTeeFiles(process: Process, options: Options): ProgramStateOf<'tee'> {
  let exitCode = 0;
  const files = options.operands.filter((name) => {
    const opened = writeFile(process, name, '', options.has('append'));
    if (opened.ok) return true;
    warn(process, 'tee', `${name}: ${strerror(opened.errno)}`);
    exitCode = 1;
    return false;
  });
  return { kind: 'tee', files, exitCode };
}

export const tee = gnuProgram(
  {
    name: 'tee',
    synopsis: '[OPTION]... [FILE]...',
    summary: { de: 'Eingabe ausgeben und in Dateien schreiben', en: 'copy input to output and to files' },
    options: ['-a/--append', '-i/--ignore-interrupts'],
  },
  function* (process, options) {
    const memory = process.ensureState('tee', () => openTeeFiles(process, options));
    for (let text = yield* process.readSome(); text !== null; text = yield* process.readSome()) {
      process.out(text);
      for (const name of memory.files) {
        const written = writeFile(process, name, text, true);
        if (written.ok) continue;
        warn(process, 'tee', `${name}: ${strerror(written.errno)}`);
        memory.exitCode = 1;
      }
    }
    return memory.exitCode;
  },
);

export const env = gnuProgram(
  {
    name: 'env',
    synopsis: '[OPTION]... [NAME=VALUE]... [COMMAND [ARG]...]',
    summary: { de: 'Umgebung zeigen oder ändern', en: 'show or change the environment' },
    options: ['-i/--ignore-environment', '-u/--unset='],
    usageExitCode: 125,
    stopsAtOperand: true,
  },
  function* (process, options) {
    const words = [...options.operands];
    const variables: Record<string, string> = options.has('ignore-environment') ? {} : { ...process.env };
    for (const name of options.values('unset')) delete variables[name];
    for (let word = words[0]; word?.includes('='); word = words[0]) {
      words.shift();
      variables[word.slice(0, word.indexOf('='))] = word.slice(word.indexOf('=') + 1);
    }
    if (words.length === 0) {
      process.out(
        Object.entries(variables)
          .map(([name, value]) => `${name}=${value}\n`)
          .join(''),
      );
      return 0;
    }
    process.ensureState('begun', () => ({ kind: 'begun' }));
    return yield* process.spawn(process.host, words.map(shellQuoted).join(' '), { env: variables });
  },
);

export const printenv = syncGnuProgram(
  {
    name: 'printenv',
    synopsis: '[VARIABLE]...',
    summary: { de: 'Umgebungsvariablen zeigen', en: 'show environment variables' },
  },
  (process, options) => {
    if (options.operands.length === 0) {
      process.out(
        Object.entries(process.env)
          .map(([name, value]) => `${name}=${value}\n`)
          .join(''),
      );
      return 0;
    }
    const values = options.operands.map((name) => process.env[name]);
    for (const value of values) if (value !== undefined) process.out(`${value}\n`);
    return values.every((value) => value !== undefined) ? 0 : 1;
  },
);
