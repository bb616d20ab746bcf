/** The lines of a script and their parser. Setups, solutions, transcripts and `npm run shell` share this syntax. */
import type { ShellWorld } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { parseJson } from '../base/json.ts';
import { type Directive, parseDirective } from './directives.ts';

/** A script line with the exit code it is expected to end with. `any` also lets it keep running. */
export interface SetupLine {
  readonly line: string;
  readonly exit: number | 'any';
}

/** A statement about the World. */
export interface Condition {
  readonly text: string;
  readonly isMet: (world: Readonly<ShellWorld>) => boolean;
}

/** `PMX1# command`: the script types the command and waits for it. */
export interface Command {
  readonly kind: 'command';
  readonly host: string;
  readonly text: string;
  /** The exit code that it must end with. `ends` accepts every code; `any`, the default, also lets it keep running. */
  readonly exit?: number | 'ends' | 'any';
  /** `@ answer "password" secret`: typed if the command asks a question that contains `to`. */
  readonly answers?: readonly { readonly to: string; readonly line: string }[];
  /** `@ stop-when NAME`: the command is watched until this is true, then Ctrl-C is pressed. */
  readonly stopWhen?: Condition;
  /** Whether the terminal is first reset to a prompt on its own host, whatever state the learner left it in. */
  readonly isFresh?: boolean;
  /**
   * Whether the command comes from a recording. Its answers and delays are then separate lines, so the script waits
   * for it only at the end.
   */
  readonly isRecorded?: boolean;
}

export type ScriptLine = (
  | Command
  /** `PMX1< answer`: input for the program running on that host. The script does not wait. */
  | { readonly kind: 'answer'; readonly host: string; readonly text: string }
  /** `@ node PMX2`: shows the following lines from that node. */
  | { readonly kind: 'node'; readonly host: string }
  /** `@ until NAME…`: time passes until all are true. */
  | { readonly kind: 'until'; readonly conditions: readonly Condition[] }
  /** `@ type PMX1 "keys"`, `@ fill-pool PMX1 tank`, `@ kill-guest PMX1 100`, or an input of a recording. */
  | { readonly kind: 'input'; readonly input: Input }
  /** `@ fault power-off PMX2`, `@ advance 10s`, `@ key ctrl-c`. */
  | Directive
) & {
  /** The zero-based line number in the script. */
  readonly row?: number;
};

export type FindCondition = (name: string) => Condition | undefined;

export class ScriptError extends RangeError {
  readonly row: number | undefined;

  constructor(message: string, row: number | undefined) {
    super(message);
    this.row = row;
  }
}

function inputOf(directive: string): Input | undefined {
  const [, name, host = '', rest = ''] = /^@\s*(\S+)\s+(\S+)\s+(.+)$/s.exec(directive.trim()) ?? [];
  if (!['kill-guest', 'fill-pool', 'free-pool', 'type'].includes(name ?? '')) return undefined;
  if (host in Object.prototype) throw new RangeError(`The name '${host}' is reserved.`);
  if (name === 'kill-guest') return { kind: 'guests.kill', host, vmid: rest };
  if (name === 'fill-pool' || name === 'free-pool')
    return { kind: 'zfs.fill', host, pool: rest, isFull: name === 'fill-pool' };
  const data = parseJson(rest);
  if (typeof data !== 'string') throw new RangeError(`Write '@ type HOST "KEYS"' with a JSON string.`);
  return { kind: 'shell.type', session: host, data };
}

/**
 * Parses one line. Returns undefined for an empty line or a comment (`// …`).
 * @throws RangeError for invalid syntax.
 */
export function parseScriptLine(line: string): ScriptLine | undefined {
  if (line.trim() === '' || line.startsWith('//')) return undefined;
  if (line.startsWith('@')) {
    const input = inputOf(line);
    if (input) return { kind: 'input', input };
    const [name, host] = line.slice(1).trim().split(/\s+/);
    return name === 'node' && host !== undefined ? { kind: 'node', host } : parseDirective(line.slice(1));
  }
  const match = /^(\w[\w.-]*)([#<])\s?(.*)$/s.exec(line);
  if (!match?.[1])
    throw new RangeError(
      `'${line}' is neither 'NODE# command' nor '@ directive'. A comment begins with '//'.`,
    );
  const [, host, mark, text = ''] = match;
  return { kind: mark === '#' ? 'command' : 'answer', host, text };
}

function conditionNamed(name: string, find: FindCondition): Condition {
  const condition = find(name);
  if (!condition) throw new RangeError(`There is no goal or condition '${name}'.`);
  return condition;
}

/** Attaches an `@ answer` or `@ stop-when` directive to the command above it. */
function withDirective(
  command: ScriptLine | undefined,
  name: string,
  rest: string,
  find: FindCondition,
): ScriptLine {
  if (command?.kind !== 'command') throw new RangeError(`'@ ${name}' must follow a command.`);
  if (name === 'stop-when') return { ...command, stopWhen: conditionNamed(rest, find) };
  const [, to, line = ''] = /^"([^"]+)"\s?(.*)$/.exec(rest) ?? [];
  if (to === undefined) throw new RangeError(`Write '@ answer "PART OF THE QUESTION" ANSWER'.`);
  return { ...command, answers: [...(command.answers ?? []), { to, line }] };
}

type Entry = string | { readonly line: string; readonly exit: Command['exit'] };

function parseEntries(entries: readonly Entry[], exit: Command['exit'], find: FindCondition): ScriptLine[] {
  const lines: ScriptLine[] = [];
  for (const [row, entry] of entries.entries()) {
    const text = typeof entry === 'string' ? entry : entry.line;
    const [, name = '', rest = ''] = /^@\s*(answer|stop-when|until)\s+(.*)$/.exec(text.trimEnd()) ?? [];
    try {
      if (name === 'until') {
        lines.push({
          kind: 'until',
          row,
          conditions: rest.split(/\s+/).map((one) => conditionNamed(one, find)),
        });
      } else if (name !== '') lines.push(withDirective(lines.pop(), name, rest, find));
      else {
        const line = parseScriptLine(text);
        if (line?.kind === 'command')
          lines.push({ ...line, row, exit: typeof entry === 'string' ? exit : entry.exit });
        else if (line) lines.push({ ...line, row });
      }
    } catch (error) {
      throw new ScriptError(error instanceof Error ? error.message : String(error), row);
    }
  }
  return lines;
}

/** Splits a script into one entry per line. A line that begins with `?` may fail or keep running. */
export function scriptEntries(script: string): (string | SetupLine)[] {
  return script
    .split(/\r{0,3}\n|\r/)
    .map((line) => line.trim())
    .map((line) => (line.startsWith('?') ? { line: line.slice(1).trim(), exit: 'any' } : line));
}

/**
 * Parses a setup script. Its commands must exit with 0 unless their entry specifies otherwise.
 * @throws ScriptError
 */
export function parseSetup(
  entries: readonly Entry[],
  find: FindCondition = () => undefined,
): readonly ScriptLine[] {
  return parseEntries(entries, 0, find);
}

/**
 * Parses the lines of a transcript. Its commands may fail or keep running, and it has no conditions to wait for.
 * @throws ScriptError
 */
export function parseTranscript(rows: readonly string[]): readonly ScriptLine[] {
  return parseEntries(rows, 'any', () => undefined);
}

/**
 * Parses a solution script. Its commands may fail, since showing an error can be the point, but they must end.
 * @throws ScriptError
 */
export function parseSolution(script: string, find: FindCondition = () => undefined): readonly ScriptLine[] {
  const used = new Set<string>();
  return parseEntries(scriptEntries(script), 'ends', find).map((line) => {
    if (line.kind !== 'command') return line;
    const isFresh = !used.has(line.host);
    if (line.stopWhen) used.delete(line.host);
    else used.add(line.host);
    return { ...line, isFresh };
  });
}

/** The maximum total wait in one script of an exercise. */
export const SCRIPT_MS_MAX = 86_400_000;

export function totalWait(lines: readonly (ScriptLine | Input)[]): number {
  return lines.reduce((sum, line) => sum + (line.kind === 'advance' ? line.ms : 0), 0);
}

export function commandsOf(lines: readonly ScriptLine[]): readonly Command[] {
  return lines.filter((line) => line.kind === 'command');
}
