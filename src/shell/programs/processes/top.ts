/** `top`: a periodically refreshed list of the busiest processes, until `q` is pressed (procps-ng 4.0). */

import { hostMemory } from '#simulator/zfs/arc-limits.ts';
import { processorLoad } from '../../api/nodes.ts';
import { Interrupted } from '../../interrupted.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { uptimeLine } from '../core/identity.ts';
import { controlByte, keysWithin } from '../guest/raw-keys.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { memoryOf, swapUsage } from './memory.ts';
import { type ProcessView, processTable } from './process-table.ts';
import { cpuShare, MAPPED_KIB, residentKib } from './ps.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    top: {
      /** Number of times the table has been printed. */
      rounds: number;
      isPausing: boolean;
    };
  }
}

const OPTIONS = declareOptions('-b/--batch', '-n/--iterations=', '-d/--delay=', '-p/--pid=');
const CLEAR = '\u001b[H\u001b[2J';
const MIB = 2 ** 20;
const DEFAULT_DELAY_S = 3;
const QUIT_KEYS = ['q', controlByte('c')];

function statesLine(table: readonly ProcessView[]): string {
  const count = (letters: string) => table.filter(({ state }) => letters.includes(state.charAt(0))).length;
  const cells = [
    `${String(table.length).padStart(3)} total`,
    `${String(count('R')).padStart(3)} running`,
    `${String(count('SD')).padStart(3)} sleeping`,
    `${String(count('T')).padStart(3)} stopped`,
    `${String(count('Z')).padStart(3)} zombie`,
  ];
  return `Tasks: ${cells.join(', ')}\n`;
}

/**
 * Formats the `%Cpu(s)` line. All load is shown as user time, because the simulator does not distinguish kernel time.
 */
function processorLine({ ctx, host }: Process): string {
  const busy = 100 * processorLoad(ctx.world, host);
  const shares = [busy, 0, 0, 100 - busy, 0, 0, 0, 0];
  const names = ['us', 'sy', 'ni', 'id', 'wa', 'hi', 'si', 'st'];
  return `%Cpu(s): ${shares.map((share, at) => `${share.toFixed(1).padStart(4)} ${names[at]}`).join(', ')} \n`;
}

function memoryLines({ ctx, host }: Process): string {
  const { total, free, used, cache, available } = memoryOf(ctx.world, host);
  const swap = swapUsage(ctx.world, host);
  const mib = (bytes: number) => (bytes / MIB).toFixed(1).padStart(8);
  return [
    `MiB Mem : ${mib(total)} total, ${mib(free)} free, ${mib(used)} used, ${mib(cache)} buff/cache     \n`,
    `MiB Swap: ${mib(swap.total)} total, ${mib(swap.free)} free, ${mib(swap.used)} used. ${mib(available)} avail Mem \n`,
  ].join('');
}

/** Formats CPU time for the TIME+ column, such as `0:01.50`. */
function timeText(ms: number): string {
  const hundredths = Math.floor(ms / 10);
  const seconds = (hundredths % 6000) / 100;
  return `${Math.floor(hundredths / 6000)}:${seconds.toFixed(2).padStart(5, '0')}`;
}

function rowOf(view: ProcessView, process: Process): string {
  const memoryShare = (100 * view.residentBytes) / hostMemory(process.ctx.world, process.host);
  return [
    String(view.pid).padStart(7),
    view.user.slice(0, 8).padEnd(8),
    ' 20   0',
    String(residentKib(view) + MAPPED_KIB).padStart(7),
    String(residentKib(view)).padStart(6),
    String(Math.min(residentKib(view), MAPPED_KIB)).padStart(6),
    view.state.charAt(0),
    cpuShare(view, process).toFixed(1).padStart(5),
    memoryShare.toFixed(1).padStart(5),
    timeText(view.cpuMs).padStart(9),
    view.name,
  ].join(' ');
}

const HEADING = '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND';

function tableText(process: Process, pids: readonly number[]): string {
  const table = processTable(process, 'top');
  const shown = table
    .filter(({ pid }) => pids.length === 0 || pids.includes(pid))
    .toSorted((a, b) => cpuShare(b, process) - cpuShare(a, process) || a.pid - b.pid);
  const rows = shown.map((view) => `${rowOf(view, process)}\n`);
  const head = `top -${uptimeLine(process)}${statesLine(table)}${processorLine(process)}`;
  return `${head}${memoryLines(process)}\n${HEADING}\n${rows.join('')}`;
}

interface TopCall {
  readonly isBatch: boolean;
  readonly rounds: number;
  readonly delayMs: number;
  readonly pids: readonly number[];
}

function* show(process: Process, { isBatch, rounds, delayMs, pids }: TopCall): ProgramRun {
  const memory = process.ensureState('top', () => ({ kind: 'top', rounds: 0, isPausing: false }));
  while (memory.rounds < rounds || memory.isPausing) {
    if (!memory.isPausing) {
      const text = tableText(process, pids);
      const lines = text.split('\n').slice(0, Math.max(1, process.rows - 1));
      const gap = isBatch && memory.rounds > 0 ? '\n' : '';
      process.out(isBatch ? gap + text : `${CLEAR}${lines.join('\n')}\n`);
      memory.rounds += 1;
      if (memory.rounds >= rounds) return 0;
      memory.isPausing = true;
    }
    if (isBatch) yield { for: 'time', ms: delayMs };
    else {
      const typed = (yield* keysWithin(delayMs)) ?? '';
      if (QUIT_KEYS.some((key) => typed.includes(key))) return 0;
    }
    memory.isPausing = false;
  }
  return 0;
}

export const top: Program = {
  name: 'top',
  summary: { de: 'die Prozesse mit der höchsten Last zeigen', en: 'show the busiest processes' },
  *run(process) {
    const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.top });
    if (!parsed.ok) {
      process.err(`top: ${parsed.message}\n`);
      return 1;
    }
    const { options } = parsed;
    const [rounds, delay] = [options.value('iterations'), options.value('delay') ?? String(DEFAULT_DELAY_S)];
    if (rounds !== undefined && !/^[1-9]\d*$/.test(rounds)) {
      process.err(`top: bad iterations argument '${rounds}'\n`);
      return 1;
    }
    if (!/^\d+(\.\d+)?$/.test(delay)) {
      process.err(`top: bad delay interval '${delay}'\n`);
      return 1;
    }
    const call: TopCall = {
      isBatch: options.has('batch') || !process.isTty,
      rounds: rounds === undefined ? Number.POSITIVE_INFINITY : Number(rounds),
      delayMs: Math.max(100, Number(delay) * 1000),
      pids: options.values('pid').flatMap((list) => list.split(',').map(Number)),
    };
    try {
      return yield* show(process, call);
    } catch (error) {
      if (error instanceof Interrupted) return 0;
      throw error;
    }
  },
};
