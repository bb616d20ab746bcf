/** `seq`: prints a sequence of numbers (coreutils 9.1). */
import { checkTextLength, LimitExceeded } from '../../limits.ts';
import type { Process, Program, Resume, Wait } from '../../types.ts';
import type { Options } from '../options.ts';
import { formatPrintf } from '../printf.ts';
import { GnuError, gnuProgram, missingOperand, quoted } from './gnu.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** Count of numbers and of characters written so far. */
    seq: { written: number; length: number };
  }
}

/** Numbers written per chunk. Chunks are smaller on a terminal, so that Ctrl-C takes effect promptly. */
const CHUNK_SIZE = { file: 200_000, terminal: 500 } as const;
/** Simulated time per chunk. */
const CHUNK_MS = 4;

interface Sequence {
  readonly first: number;
  readonly step: number;
  readonly count: number;
  readonly textOf: (value: number) => string;
}

function usageError(text: string): GnuError {
  return new GnuError(`${text}\nTry 'seq --help' for more information.`);
}

function numberOf(word: string): number {
  if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(word)) {
    throw usageError(`invalid floating point argument: ${quoted(word)}`);
  }
  return Number(word);
}

/** Pads a number with leading zeros, after its sign. */
function padded(text: string, width: number): string {
  return text.startsWith('-') ? `-${text.slice(1).padStart(width - 1, '0')}` : text.padStart(width, '0');
}

/**
 * Parses the operands and format options into a sequence.
 * @throws GnuError if the operands are invalid
 */
function sequenceOf(options: Options): Sequence {
  const words = options.operands;
  if (words.length === 0) throw missingOperand('seq');
  if (words.length > 3) throw usageError(`extra operand ${quoted(words[3] ?? '')}`);
  const last = numberOf(words.at(-1) ?? '');
  const first = words.length > 1 ? numberOf(words[0] ?? '') : 1;
  const step = words.length > 2 ? numberOf(words[1] ?? '') : 1;
  if (step === 0) throw usageError(`invalid Zero increment value: ${quoted(words[1] ?? '')}`);
  const count = Math.max(0, Math.floor((last - first) / step + 1e-9) + 1);
  const places = Math.max(...words.slice(0, 2).map((word) => word.split('.')[1]?.length ?? 0));
  const plain = (value: number) =>
    places === 0 && Number.isSafeInteger(value) ? String(value) : value.toFixed(places);
  const ends = [first, first + (count - 1) * step].map((value) => plain(value).length);
  const width = options.has('equal-width') ? Math.max(...ends) : 0;
  const format = options.value('format');
  const textOf = (value: number) =>
    format === undefined ? padded(plain(value), width) : formatPrintf(format, [plain(value)]).text;
  return { first, step, count, textOf };
}

function* write(
  process: Process,
  { first, step, count, textOf }: Sequence,
  separator: string,
): Generator<Wait, void, Resume> {
  const atOnce = process.isTty ? CHUNK_SIZE.terminal : CHUNK_SIZE.file;
  const memory = process.ensureState('seq', () => ({ kind: 'seq', written: 0, length: 0 }));
  while (memory.written < count) {
    const from = memory.written;
    const texts = Array.from({ length: Math.min(atOnce, count - from) }, (_, at) => {
      const value = first + (from + at) * step;
      if (Math.abs(value) > Number.MAX_SAFE_INTEGER) throw new LimitExceeded('a number of 2^53 or more');
      const text = textOf(value);
      memory.length += text.length + separator.length;
      checkTextLength(memory.length);
      return text;
    });
    memory.written += texts.length;
    const isLast = memory.written === count;
    process.out(texts.join(separator) + (isLast ? '\n' : separator));
    if (isLast) return;
    yield process.hasPipedOutput ? { for: 'condition', isMet: () => true } : { for: 'time', ms: CHUNK_MS };
  }
}

const program = gnuProgram(
  {
    name: 'seq',
    synopsis: '[OPTION]... [FIRST [INCREMENT]] LAST',
    summary: { de: 'Zahlenfolge ausgeben', en: 'print a sequence of numbers' },
    options: ['-f/--format=', '-s/--separator=', '-w/--equal-width'],
    stopsAtOperand: true,
  },
  function* (process, options) {
    yield* write(process, sequenceOf(options), options.value('separator') ?? '\n');
    return 0;
  },
);

/** Inserts `--` before the first negative number, so that it is not parsed as an option. */
function withoutNegativeOptions(args: readonly string[]): readonly string[] {
  const at = args.findIndex((word, index) => /^-[\d.]/.test(word) && !/^-[fs]$/.test(args[index - 1] ?? ''));
  return at < 0 || args.slice(0, at).includes('--') ? args : [...args.slice(0, at), '--', ...args.slice(at)];
}

export const seq: Program = {
  ...program,
  run: (process) => program.run({ ...process, args: withoutNegativeOptions(process.args) }),
};
