/**
 * Links that open the terminal on a ZFS sandbox: the first node's disks (field `bench`) and the commands that set up
 * its pool.
 * `#terminal?terminal=bench:2.4~6*4000787030016,type:zpool%20create%20tank%20raidz2%20sda…`
 */

import { type Start, scenarioName } from '../../../course/start/start.ts';
import type { Lang } from '../../../i18n/texts.ts';
import {
  type Bench,
  type BenchProblem,
  benchName,
  readBench,
  writeBench,
} from '../../../simulator/scenarios/bench-name.ts';
import { type Fields, fragmentTo } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { TerminalLink } from '../../ui/frame/TryInTerminal.tsx';

export interface BenchStart {
  readonly bench: Bench;
  /** Command lines that set the pool up, in this order. */
  readonly lines: readonly string[];
}

export type BenchStartProblem = BenchProblem | 'lines';

export type BenchStartReading =
  | { readonly ok: true; readonly start: BenchStart }
  | { readonly ok: false; readonly problem: BenchStartProblem };

export const benchFields = { bench: 'bench', lines: 'type' } as const;
const limits = { lines: 8, lineLength: 2_000 } as const;
/** Only pool setup commands are allowed, so that clicking a link cannot run arbitrary commands. */
const allowedLine = /^zpool (create|add|checkpoint) [\w .:=/@%-]+$/;

/** The start state as fields of the link. */
export function encodeBenchStart({ bench, lines }: BenchStart): Fields {
  return { [benchFields.bench]: writeBench(bench), [benchFields.lines]: lines.join('\n') };
}

/** The page with the terminal, and the name of the scene there. */
const terminalPage = 'terminal';

/** Builds a link to the course's terminal with this start state. */
export function terminalLink(lang: Lang, start: BenchStart): TerminalLink {
  const fragment = fragmentTo(terminalPage, encodeBenchStart(start));
  return { href: `${pagePath(lang, terminalPage)}${fragment}`, lines: start.lines };
}

/**
 * The page's cluster with these disks. The reader composed the commands, so their output stays visible, including
 * errors.
 */
export function startWithBench(page: Start, host: string, { bench, lines }: BenchStart): Start {
  return {
    cluster: benchName(scenarioName(page), bench),
    setup: lines.map((line) => ({ line: `${host}# ${line}`, exit: 'any' })),
    showSetup: true,
  };
}

/** Decodes and validates the fields written by `encodeZfsSandboxStart`. */
export function decodeBenchStart(fields: Fields): BenchStartReading {
  const read = readBench(fields[benchFields.bench] ?? '');
  if (!read.ok) return read;
  const lines = (fields[benchFields.lines] ?? '').split('\n').filter((line) => line !== '');
  const isSound =
    lines.length <= limits.lines &&
    lines.every((line) => line.length <= limits.lineLength && allowedLine.test(line));
  return isSound ? { ok: true, start: { bench: read.bench, lines } } : { ok: false, problem: 'lines' };
}
