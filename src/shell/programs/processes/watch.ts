/** `watch`: runs a command repeatedly, clearing the screen each time. */

import { asctimeText, wallTime } from '#simulator/os/wall-clock.ts';
import { Interrupted, withSharedInterrupt } from '../../interrupted.ts';
import { ignoredNote } from '../../not-simulated.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    watch: {
      /** The previous output, which `-g` compares against. Null before the first run or without `-g`. */
      before: string | null;
      /** The output of the current run so far. */
      text: string;
      isPausing: boolean;
    };
  }
}

const OPTIONS = [
  { name: 'interval', short: 'n', long: 'interval', argument: 'required' },
  { name: 'no-title', short: 't', long: 'no-title' },
  { name: 'errexit', short: 'e', long: 'errexit' },
  { name: 'chgexit', short: 'g', long: 'chgexit' },
  { name: 'differences', short: 'd', long: 'differences', argument: 'optional' },
  { name: 'color', short: 'c', long: 'color' },
  { name: 'exec', short: 'x', long: 'exec' },
  { name: 'precise', short: 'p', long: 'precise' },
  { name: 'beep', short: 'b', long: 'beep' },
  { name: 'help', short: 'h', long: 'help' },
] as const;

const USAGE = `
Usage:
 watch [options] command

Options:
  -c, --color            interpret ANSI color and style sequences
  -d, --differences[=<permanent>]
                         highlight changes between updates
  -e, --errexit          exit if command has a non-zero exit
  -g, --chgexit          exit when output from command changes
  -n, --interval <secs>  seconds to wait between updates
  -t, --no-title         turn off header
  -x, --exec             pass command to exec instead of "sh -c"

 -h, --help     display this help and exit

For more details see watch(1).
`;

/** Moves the cursor home and clears the screen. */
const CLEAR = '\u001b[H\u001b[2J';
const INTERVAL_MIN_MS = 100;

function titleLine(process: Process, intervalMs: number, command: string): string {
  const { ctx, host } = process;
  const name = ctx.world.os[host]?.hostname ?? host;
  const right = `${name}: ${asctimeText(wallTime(ctx.world, host, ctx.nowMs))}`;
  const left = `Every ${(intervalMs / 1000).toFixed(1)}s: ${command}`;
  const leftWidth = process.columns - right.length - 1;
  if (leftWidth < left.length)
    return `${left.slice(0, Math.max(0, leftWidth))} ${right}`.slice(0, process.columns);
  return `${left.padEnd(leftWidth)} ${right}`;
}

/** Wraps long lines and crops the text to the given number of rows. */
function cropToScreen(process: Process, text: string, rows: number): string {
  const lines = text.replace(/\n$/, '').split('\n');
  const shown: string[] = [];
  for (const line of lines) {
    if (shown.length >= rows) break;
    const pieces = Math.max(1, Math.ceil(line.length / process.columns));
    for (let piece = 0; piece < pieces && shown.length < rows; piece++) {
      shown.push(line.slice(piece * process.columns, (piece + 1) * process.columns));
    }
  }
  return shown.join('\n');
}

interface WatchCall {
  readonly command: string;
  readonly intervalMs: number;
  /** Notes about ignored options, repeated on every screen. */
  readonly notes: string;
  readonly hasTitle: boolean;
  readonly endsOnError: boolean;
  readonly endsOnChange: boolean;
}

function* watchLoop(process: Process, call: WatchCall): ProgramRun {
  const titleRows = call.hasTitle ? 2 : 0;
  const memory = process.ensureState('watch', () => ({
    kind: 'watch',
    before: null,
    text: '',
    isPausing: false,
  }));
  for (;;) {
    if (!memory.isPausing) {
      const capture = (piece: string) => {
        memory.text += piece;
      };
      const exitCode = yield* withSharedInterrupt(process.spawn(process.host, call.command, { capture }));
      const { text, before } = memory;
      const title = call.hasTitle ? `${titleLine(process, call.intervalMs, call.command)}\n\n` : '';
      process.out(
        `${CLEAR}${title}${cropToScreen(process, call.notes + text, Math.max(1, process.rows - titleRows - 1))}\n`,
      );
      if (call.endsOnError && exitCode !== 0) return 8;
      if (call.endsOnChange && before !== null && before !== text) return 0;
      Object.assign(memory, { before: call.endsOnChange ? text : null, text: '', isPausing: true });
    }
    yield { for: 'time', ms: call.intervalMs };
    memory.isPausing = false;
  }
}

/** Runs the watch loop and exits with 0 on Ctrl-C, as the signal handler of procps-ng 4 does (EXIT_SUCCESS). */
function* untilInterrupted(process: Process, call: WatchCall): ProgramRun {
  try {
    return yield* watchLoop(process, call);
  } catch (error) {
    if (error instanceof Interrupted) return 0;
    throw error;
  }
}

export const watch: Program = {
  name: 'watch',
  summary: { de: 'einen Befehl wiederholt ausführen', en: 'run a command repeatedly' },
  *run(process) {
    const parsed = parseOptions(OPTIONS, process.args, { stopsAtOperand: true, missing: UNSIMULATED.watch });
    if (!parsed.ok) {
      process.err(`watch: ${parsed.message}\n${USAGE}`);
      return 1;
    }
    const { options } = parsed;
    if (options.has('help')) {
      process.out(USAGE);
      return 0;
    }
    const interval = options.value('interval') ?? '2';
    if (!/^\d+([.,]\d*)?$|^[.,]\d+$/.test(interval)) {
      process.err(`watch: failed to parse argument: '${interval}'\n`);
      return 1;
    }
    if (options.operands.length === 0) {
      process.err(USAGE);
      return 1;
    }
    return yield* untilInterrupted(process, {
      command: options.operands.join(' '),
      intervalMs: Math.max(INTERVAL_MIN_MS, Math.round(Number(interval.replace(',', '.')) * 1000)),
      notes: ['beep', 'differences', 'exec', 'precise']
        .filter((name) => options.has(name))
        .map((name) => ignoredNote(process.session.readerLang, `--${name}`))
        .join(''),
      hasTitle: !options.has('no-title'),
      endsOnError: options.has('errexit'),
      endsOnChange: options.has('chgexit'),
    });
  },
};
