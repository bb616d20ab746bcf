/**
 * Encodes and decodes links that open the terminal on a ZFS sandbox, a node with custom disks. A link holds the first
 * node's disks (field `bench`) and the commands that set up its pool (field `type`):
 * `#terminal?terminal=bench:2.4~6*4000787030016,type:zpool%20create%20tank%20raidz2%20sda…`
 */

import { type Start, scenarioName } from '#course/start/start.ts';
import type { Lang } from '#i18n/language.ts';
import {
  readZfsSandbox,
  writeZfsSandbox,
  type ZfsSandbox,
  type ZfsSandboxProblem,
  zfsSandboxName,
} from '#simulator/scenarios/zfs-sandbox-name.ts';
import { type Fields, fragmentTo } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { TerminalLink } from '../../ui/frame/TryInTerminal.tsx';

export interface ZfsSandboxStart {
  readonly bench: ZfsSandbox;
  /** Command lines that set the pool up, in this order. */
  readonly lines: readonly string[];
}

export type ZfsSandboxStartProblem = ZfsSandboxProblem | 'lines';

export type DecodedZfsSandboxStart =
  | { readonly ok: true; readonly start: ZfsSandboxStart }
  | { readonly ok: false; readonly problem: ZfsSandboxStartProblem };

export const zfsSandboxFields = { bench: 'bench', lines: 'type' } as const;
const limits = { lines: 8, lineLength: 2_000 } as const;
/** Only pool setup commands are allowed, so that clicking a link cannot run arbitrary commands. */
const allowedLine = /^zpool (create|add|checkpoint) [\w .:=/@%-]+$/;

/** The start state as fields of the link. */
export function encodeZfsSandboxStart({ bench, lines }: ZfsSandboxStart): Fields {
  return { [zfsSandboxFields.bench]: writeZfsSandbox(bench), [zfsSandboxFields.lines]: lines.join('\n') };
}

/** The name of the terminal page, which is also the name of its scene in the URL fragment. */
const terminalPage = 'terminal';

/** Builds a link to the course's terminal with this start state. */
export function terminalLink(lang: Lang, start: ZfsSandboxStart): TerminalLink {
  const fragment = fragmentTo(terminalPage, encodeZfsSandboxStart(start));
  return { href: `${pagePath(lang, terminalPage)}${fragment}`, lines: start.lines };
}

/**
 * Builds a Start from the page's cluster and the sandbox's disks and commands. The reader composed the commands, so
 * their output stays visible, including errors.
 */
export function startWithZfsSandbox(page: Start, host: string, { bench, lines }: ZfsSandboxStart): Start {
  return {
    cluster: zfsSandboxName(scenarioName(page), bench),
    setup: lines.map((line) => ({ line: `${host}# ${line}`, exit: 'any' })),
    showSetup: true,
  };
}

/** Decodes and validates the fields written by `encodeZfsSandboxStart`. */
export function decodeZfsSandboxStart(fields: Fields): DecodedZfsSandboxStart {
  const read = readZfsSandbox(fields[zfsSandboxFields.bench] ?? '');
  if (!read.ok) return read;
  const lines = (fields[zfsSandboxFields.lines] ?? '').split('\n').filter((line) => line !== '');
  const isValid =
    lines.length <= limits.lines &&
    lines.every((line) => line.length <= limits.lineLength && allowedLine.test(line));
  return isValid ? { ok: true, start: { bench: read.bench, lines } } : { ok: false, problem: 'lines' };
}
