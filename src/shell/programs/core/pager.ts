/** The pagers `less` and `more`. */

import { rejectIfListed } from '../../not-simulated.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import type { Process, Program, Resume, Wait } from '../../types.ts';
import { nextKeys } from '../guest/raw-keys.ts';
import type { Options } from '../options.ts';
import { GnuError, gnuProgram, warn } from './gnu.ts';
import { linesOf, readInputs } from './input.ts';

/** The pager's position in a text. */
interface Position {
  start: number;
  /** Text shown in the status line instead of the colon prompt. */
  label: string;
  /** Whether the first page has already been printed. */
  isShown: boolean;
  /** A search that is being typed, with its `/`. */
  search: string;
}

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    pager: {
      readonly texts: readonly { readonly text: string; readonly label: string }[];
      /** The index of the text being displayed. */
      index: number;
      at: Position | null;
      readonly exitCode: number;
    };
  }
}

/** Returns the number of screen rows that a line occupies at this width. */
function rowsOf(line: string, columns: number): number {
  return Math.max(1, Math.ceil(line.length / columns));
}

/** Index after the last line that fits on a page beginning at `start`. */
function pageEnd(lines: readonly string[], start: number, process: Process, rows: number): number {
  let used = 0;
  let at = start;
  while (at < lines.length) {
    used += rowsOf(lines[at] ?? '', process.columns);
    if (used > rows && at > start) break;
    at++;
  }
  return at;
}

function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

/** Clears the status line, on which the cursor is. */
const CLEAR_STATUS_LINE = '\r\u001b[K';
/** Matches one key or a whole search command. */
const KEYS = /\/[^\r]*\r?|\p{Cc}\[\d*[A-Z~]|./gsu;
const QUIT = new Set(['q', 'Q', '\u0003']);

/** Number of lines that a key scrolls (negative for backwards), or undefined for other keys. */
function stepOf(key: string, rows: number): number | undefined {
  if (['\r', 'j', 'e', '\u001b[B'].includes(key)) return 1;
  if (['k', 'y', '\u001b[A'].includes(key)) return -1;
  if (key === 'd' || key === '\u0004') return Math.ceil(rows / 2);
  if (key === 'u') return -Math.ceil(rows / 2);
  return key === 'b' || key === '\u001b[5~' ? -rows : undefined;
}

/** Applies a key: moves the position, or puts an error in the status line. */
function handleKey(at: Position, key: string, lines: readonly string[], rows: number, end: number): void {
  const last = Math.max(0, lines.length - rows);
  const step = stepOf(key, rows);
  at.label = '';
  if (step !== undefined) at.start = Math.max(0, Math.min(Math.max(last, at.start), at.start + step));
  else if (key === ' ' || key === 'f' || key === '\u001b[6~') at.start = end < lines.length ? end : at.start;
  else if (key === 'g' || key === '<') at.start = 0;
  else if (key === 'G' || key === '>') at.start = last;
  else if (key.startsWith('/')) {
    const found = lines.findIndex((line, index) => index > at.start && line.includes(key.slice(1, -1)));
    if (found < 0) at.label = 'Pattern not found';
    else at.start = found;
  }
}

/**
 * Pages through the lines with the keys of `less`; Ctrl-C quits. Scrolling forward prints only the new lines: pages
 * are ordinary terminal output, so they can also be read in the plain-text terminal.
 */
function* page(process: Process, lines: readonly string[], at: Position): Generator<Wait, void, Resume> {
  const rows = Math.max(1, process.rows - 1);
  const endOf = (start: number) => pageEnd(lines, start, process, rows);
  const statusLine = () => {
    if (at.search !== '') return at.search;
    return at.label || (endOf(at.start) >= lines.length ? '(END)' : ':');
  };
  if (!at.isShown) process.out(textOf(lines.slice(at.start, endOf(at.start))) + statusLine());
  at.isShown = true;
  for (;;) {
    const typed = yield* nextKeys();
    for (const key of (at.search + (typed ?? 'q')).match(KEYS) ?? []) {
      process.out(CLEAR_STATUS_LINE);
      if (QUIT.has(key)) return;
      at.search = key.startsWith('/') && !key.endsWith('\r') ? key : '';
      const { start } = at;
      const end = endOf(start);
      if (at.search === '') handleKey(at, key, lines, rows, end);
      const isFurther = at.start >= start && at.start <= end;
      process.out(textOf(lines.slice(isFurther ? end : at.start, endOf(at.start))) + statusLine());
    }
  }
}

/** Reads all inputs and creates the pager's state. */
function* open(
  process: Process,
  program: string,
  options: Options,
): Generator<Wait, ProgramStateOf<'pager'>, Resume> {
  let exitCode = 0;
  const inputs = yield* readInputs(process, options.operands, ({ name, reason, isDirectory }) => {
    if (isDirectory) process.err(`${name} is a directory\n`);
    else if (program === 'less') process.err(`${name}: ${reason}\n`);
    else warn(process, program, `cannot open ${name}: ${reason}`);
    exitCode = 1;
  });
  const texts = inputs.map(({ name, text }) => ({ text, label: name === '-' ? '' : name }));
  return process.ensureState('pager', () => ({ kind: 'pager', texts, index: 0, at: null, exitCode }));
}

function pager(name: string, summary: Program['summary']): Program {
  return gnuProgram(
    {
      name,
      synopsis: '[OPTION]... [FILE]...',
      summary,
      options: ['-e', '-F', '-i', '-M', '-N', '-n', '-R', '-r', '-S', '-s', '-X'],
    },
    function* (process, options) {
      if (options.operands.length === 0 && !process.hasPipedInput) {
        throw new GnuError(name === 'less' ? 'Missing filename ("less --help" for help)' : 'bad usage', 1);
      }
      rejectIfListed('+*', options.operands[0] ?? '');
      const memory = process.savedState('pager') ?? (yield* open(process, name, options));
      for (; memory.index < memory.texts.length; memory.index++) {
        const { text, label } = memory.texts[memory.index] ?? { text: '', label: '' };
        const lines = linesOf(text);
        const shown = options.has('N')
          ? lines.map((line, index) => `${String(index + 1).padStart(7)} ${line}`)
          : lines;
        const rows = shown.reduce((sum, line) => sum + rowsOf(line, process.columns), 0);
        if (!process.isTty || rows < process.rows) process.out(textOf(shown));
        else {
          memory.at ??= { start: 0, label, isShown: false, search: '' };
          yield* page(process, shown, memory.at);
        }
        memory.at = null;
      }
      return memory.exitCode;
    },
  );
}

export const less = pager('less', {
  de: 'Text seitenweise lesen (q beendet)',
  en: 'read text page by page (q quits)',
});
export const more = pager('more', { de: 'Text seitenweise lesen', en: 'read text page by page' });
