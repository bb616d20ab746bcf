/** `cat`: concatenates files and streams standard input. */

import { isEndless } from '../../devices.ts';
import { readFile, realPath } from '../../files.ts';
import { COST, chargeWork } from '../../limits.ts';
import { charactersOf } from '../../plain-text.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import { strerror } from '../../strerror.ts';
import type { Process, ProgramRun } from '../../types.ts';
import type { Options } from '../options.ts';
import { gnuProgram, warn } from './gnu.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    cat: {
      /** Index of the current file. */
      index: number;
      exitCode: number;
      /** The last line number printed. */
      number: number;
      isLineStart: boolean;
      wasBlank: boolean;
    };
  }
}

/** Interval between chunks when an endless device is printed to a terminal. */
const FLOOD_MS = 100;

/** Numbers lines and marks their ends, keeping its state across files. */
class LineMarker {
  readonly #options: Options;
  readonly #memory: ProgramStateOf<'cat'>;

  constructor(options: Options, memory: ProgramStateOf<'cat'>) {
    this.#options = options;
    this.#memory = memory;
  }

  /** Whether no option changes the output. */
  get isPlain(): boolean {
    const marks = ['number', 'number-nonblank', 'show-ends', 'show-all', 'squeeze-blank', 'show-tabs'];
    return !marks.some((name) => this.#options.has(name));
  }

  mark(text: string): string {
    if (this.isPlain) return text;
    return charactersOf(text)
      .split(/(?<=\n)/)
      .map((line) => this.#markLine(line))
      .join('');
  }

  #markLine(line: string): string {
    chargeWork(COST.line);
    const options = this.#options;
    const memory = this.#memory;
    const isBlank = memory.isLineStart && line === '\n';
    const isDropped = isBlank && memory.wasBlank && options.has('squeeze-blank');
    memory.wasBlank = isBlank;
    if (isDropped) return '';
    const isNumbered =
      memory.isLineStart && (options.has('number-nonblank') ? !isBlank : options.has('number'));
    memory.isLineStart = line.endsWith('\n');
    const number = isNumbered ? `${String(++memory.number).padStart(6)}\t` : '';
    const shown = options.has('show-tabs') || options.has('show-all') ? line.replaceAll('\t', '^I') : line;
    return (
      number + (options.has('show-ends') || options.has('show-all') ? shown.replace(/\n$/, '$\n') : shown)
    );
  }
}

function* copyInput(process: Process, marker: LineMarker): ProgramRun {
  for (let text = yield* process.readSome(); text !== null; text = yield* process.readSome()) {
    process.out(marker.mark(text));
  }
  return 0;
}

function* copyFile(process: Process, name: string, marker: LineMarker): ProgramRun {
  const path = realPath(process, name);
  if (marker.isPlain && process.cloneToStdout(name)) return 0;
  for (;;) {
    const text = readFile(process, name);
    if (!text.ok) {
      warn(process, 'cat', `${name}: ${strerror(text.errno)}`);
      return 1;
    }
    process.out(marker.mark(text.value));
    if (!path.ok || !isEndless(path.value) || !process.isTty) return 0;
    process.discardState();
    yield { for: 'time', ms: FLOOD_MS };
  }
}

export const cat = gnuProgram(
  {
    name: 'cat',
    synopsis: '[OPTION]... [FILE]...',
    summary: { de: 'Dateien ausgeben', en: 'print files' },
    options: [
      '-A/--show-all',
      '-b/--number-nonblank',
      '-E/--show-ends',
      '-n/--number',
      '-s/--squeeze-blank',
      '-T/--show-tabs',
      '-v/--show-nonprinting',
    ],
  },
  function* (process, options) {
    const memory = process.ensureState('cat', () => ({
      kind: 'cat',
      index: 0,
      exitCode: 0,
      number: 0,
      isLineStart: true,
      wasBlank: false,
    }));
    const marker = new LineMarker(options, memory);
    const names = options.operands.length === 0 ? ['-'] : options.operands;
    for (; memory.index < names.length; memory.index++) {
      const name = names[memory.index] ?? '-';
      const code = name === '-' ? yield* copyInput(process, marker) : yield* copyFile(process, name, marker);
      memory.exitCode ||= code;
    }
    return memory.exitCode;
  },
);
