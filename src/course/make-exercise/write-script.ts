/** Writes the recorded inputs between two marks as a script. */
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { type Gap, sessionOf, type TimedInput, trimmedMs } from '../demo/record-steps.ts';
import type { RecordedInput } from '../demo/recording.ts';
import type { World } from '../exercise/exercise.ts';
import { formatFault } from '../script/directives.ts';
import { busyHost } from './marks.ts';

/** The longest command line that is written. It is below the limit for a line of a Start's setup. */
const LINE_MAX = 9000;
const KEYS_PER_LINE = 200;
const HOME = '/root';
const ESCAPE = '\u001b';

/** The part of a recording between two marks. */
export interface RecordedPart {
  readonly before: World;
  readonly after: World;
  /** The time before the first input. */
  readonly lead: Gap;
  readonly inputs: readonly TimedInput[];
}

export interface ScriptStyle {
  /**
   * How idle time is written: `trimmed` omits it, `end` keeps it only after the last input, and `whole` keeps all of
   * it.
   */
  readonly waits: 'trimmed' | 'end' | 'whole';
  /** Commands that ran at the same time do so in the script, too. Otherwise each is waited for. */
  readonly overlaps: boolean;
}

/**
 * The reason why a recording cannot be written as a script: a command is still running (`unfinished`), a click
 * happened while the terminal was in use (`busy-click`), a line is too long or has control characters (`long-line`),
 * or a solution fills a pool or kills a guest from the cluster picture (`picture-only`).
 */
export interface Unwritable {
  readonly problem: 'unfinished' | 'busy-click' | 'long-line' | 'picture-only';
  readonly host: string;
}

function lineOf(input: RecordedInput): string | undefined {
  if (input.kind === 'shell.request') return input.line;
  return input.kind === 'shell.line' ? input.text : undefined;
}

/**
 * Whether an input starts a command. That includes a line typed ahead, which runs as soon as the previous command has
 * ended.
 */
function isCommand({ input, terminal }: TimedInput): boolean {
  if (input.kind !== 'shell.line') return input.kind === 'shell.request';
  const isTypedAhead = terminal?.mode === 'busy' && input.text.trim() !== '';
  return isTypedAhead || (terminal?.mode === 'prompt' && terminal.pendingInput === '');
}

/** The answers and keys that the command at `index` receives. */
function followersOf(inputs: readonly TimedInput[], index: number, session: string): readonly TimedInput[] {
  const own = inputs
    .slice(index + 1)
    .filter(({ input }) => input.kind !== 'shell.request' && sessionOf(input) === session);
  const next = own.findIndex(isCommand);
  return next < 0 ? own : own.slice(0, next);
}

/** If the input answers a prompt, returns a part of the prompt's text for `@ answer` to match. */
function questionOf({ input, terminal }: TimedInput): string | undefined {
  if (input.kind !== 'shell.line' || (terminal?.mode !== 'question' && terminal?.mode !== 'secret'))
    return undefined;
  const parts = terminal.promptText.split(/["\p{Cc}]/u).map((part) => part.trim());
  return parts.findLast((part) => /\p{L}/u.test(part))?.replace(/^(.{30,}?)\s.*/, '$1');
}

function keysOf({ input, terminal }: TimedInput): string | undefined {
  if (input.kind === 'shell.type') return input.data;
  return input.kind === 'shell.line' && terminal?.mode === 'keys' ? `${input.text}\r` : undefined;
}

/**
 * Quotes keystrokes. YAML forbids control characters, and JSON leaves some unescaped, such as that of the Backspace
 * key.
 */
function quoteKeys(keys: string): string {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(keys).replace(/[\p{Cc}\u2028\u2029]/gu, escaped);
}

function failedLines({ before, after }: RecordedPart): ReadonlySet<string> {
  const lines = after.events
    .slice(before.events.length)
    .flatMap((event) =>
      isEventOfType(event, 'shell.command-ended') && event.data.exitCode !== 0 ? [event.data.line] : [],
    );
  return new Set(lines.map((line) => line.trim().split('\n')[0] ?? ''));
}

class ScriptWriter {
  readonly #lines: string[] = [];
  readonly #part: RecordedPart;
  readonly #style: ScriptStyle;
  readonly #isSetup: boolean;
  readonly #failed: ReadonlySet<string>;
  /** Inputs that are already written, as `@ answer`. */
  readonly #answered = new Set<TimedInput>();
  readonly #used = new Set<string>();
  #host = '';
  #keys = '';
  #waitMs = 0;

  constructor(part: RecordedPart, style: ScriptStyle, isSetup: boolean) {
    this.#part = part;
    this.#style = style;
    this.#isSetup = isSetup;
    this.#failed = failedLines(part);
  }

  write(): string {
    const { lead, inputs } = this.#part;
    if (lead.activeMs > 0 || this.#style.waits !== 'trimmed') this.#wait(lead, inputs.length === 0);
    for (const [index, timed] of inputs.entries()) {
      const session = sessionOf(timed.input);
      const keys = keysOf(timed);
      if (session === undefined) this.#fault(timed);
      else if (keys !== undefined) this.#type(timed, session, keys);
      else if (isCommand(timed)) this.#command(timed, session, followersOf(inputs, index, session));
      else if (!this.#answered.has(timed)) this.#follow(timed, session);
    }
    this.#flush();
    if (this.#isSetup) this.#leaveTerminals();
    return this.#lines.map((line) => `${line.trimEnd()}\n`).join('');
  }

  #push(line: string): void {
    this.#flush();
    this.#lines.push(line);
  }

  #flush(): void {
    const keys = [...this.#keys];
    for (let at = 0; at < keys.length;) {
      let end = at + KEYS_PER_LINE;
      // The characters of an arrow key must arrive together.
      while (end < keys.length && keys.slice(end - 5, end).includes(ESCAPE) && keys[end] !== ESCAPE) end++;
      this.#lines.push(`@ type ${this.#host} ${quoteKeys(keys.slice(at, end).join(''))}`);
      at = end;
    }
    const ms = this.#waitMs;
    if (ms > 0)
      this.#lines.push(`@ advance ${this.#style.overlaps ? `${ms}ms` : `${Math.ceil(ms / 1000)}s`}`);
    this.#keys = '';
    this.#waitMs = 0;
  }

  #isWhole(isLast: boolean): boolean {
    return this.#style.waits === 'whole' || (this.#style.waits === 'end' && isLast);
  }

  #wait(gap: Gap, isLast: boolean, spentMs = 0): void {
    if (this.#isWhole(isLast)) this.#waitMs += Math.max(0, gap.wholeMs - spentMs);
    else if (gap.activeMs > spentMs) this.#waitMs += trimmedMs(gap) - spentMs;
  }

  #waitAfter(timed: TimedInput, spentMs = 0): void {
    this.#wait(timed.gap, timed === this.#part.inputs.at(-1), spentMs);
  }

  /** How long the terminal was busy after an input; undefined if it still was at the next one. */
  #busyMs({ leftBusy, atMs, gap }: TimedInput, session: string): number | undefined {
    if (!leftBusy) return 0;
    const prompt = this.#part.after.output.find(
      (chunk) => chunk.atMs > atMs && chunk.session === session && chunk.stream === 'prompt',
    );
    return prompt && prompt.atMs - atMs <= gap.wholeMs ? prompt.atMs - atMs : undefined;
  }

  #fault(timed: TimedInput): void {
    const { input } = timed;
    if (input.kind === 'hardware.fault') this.#push(`@ fault ${formatFault(input.fault)}`);
    if (input.kind === 'guests.kill') this.#push(`@ kill-guest ${input.host} ${input.vmid}`);
    if (input.kind === 'zfs.fill')
      this.#push(`@ ${input.isFull ? 'fill' : 'free'}-pool ${input.host} ${input.pool}`);
    this.#waitAfter(timed);
  }

  #type(timed: TimedInput, session: string, keys: string): void {
    if (session !== this.#host || this.#keys === '') {
      this.#flush();
      if (session !== this.#host) this.#lines.push(`@ node ${session}`);
    }
    this.#host = session;
    this.#keys += keys;
    this.#waitAfter(timed);
    if (timed.leftBusy || keys.endsWith(ESCAPE)) this.#flush();
  }

  #follow(timed: TimedInput, session: string): void {
    const { input } = timed;
    if (input.kind === 'shell.key' && session !== this.#host) this.#push(`@ node ${session}`);
    this.#push(input.kind === 'shell.key' ? `@ key ${input.key}` : `${session}< ${lineOf(input)}`);
    this.#host = session;
    this.#waitAfter(timed);
  }

  #command(timed: TimedInput, session: string, followers: readonly TimedInput[]): void {
    const { input } = timed;
    const line = (lineOf(input) ?? '').trim();
    const isInterrupted = followers.some(({ terminal }) => terminal?.mode === 'busy');
    const overlaps = this.#style.overlaps && this.#busyMs(timed, session) === undefined;
    this.#returnToPlace(session);
    this.#host = session;
    if (input.kind !== 'shell.request' && (isInterrupted || overlaps)) {
      this.#push(`${session}< ${line}`);
      this.#waitMs += this.#isWhole(false) || isInterrupted ? timed.gap.wholeMs : trimmedMs(timed.gap);
      return;
    }
    this.#push(`${this.#isSetup && this.#failed.has(line) ? '? ' : ''}${session}# ${line}`);
    if (input.kind === 'shell.request')
      for (const answer of input.answers ?? []) this.#push(`${session}< ${answer}`);
    const answers = followers.every(questionOf) ? followers : [];
    for (const answer of answers) {
      this.#push(`@ answer "${questionOf(answer)}" ${lineOf(answer.input)}`);
      this.#answered.add(answer);
    }
    const last = answers.at(-1) ?? timed;
    // A command that reboots its host ends without a prompt.
    const isClosing = this.#part.inputs.at(-1) === last || this.#isClosedAfter(last, session);
    this.#waitAfter(last, this.#busyMs(last, session) ?? (isClosing ? 0 : last.gap.wholeMs));
  }

  #isClosedAfter({ atMs, gap }: TimedInput, session: string): boolean {
    return this.#part.after.events.some(
      (event) =>
        event.atMs >= atMs &&
        event.atMs <= atMs + gap.wholeMs &&
        event.host === session &&
        event.type === 'hardware.power-off',
    );
  }

  /**
   * Restores the recording's host and directory, because a solution starts in the home directory of each terminal's
   * own host.
   */
  #returnToPlace(session: string): void {
    const state = this.#part.before.shell.sessions[session];
    if (this.#isSetup || this.#used.has(session) || !state || state.mode === 'closed') return;
    this.#used.add(session);
    if (state.host !== state.home) this.#push(`${session}# ssh ${state.host}`);
    if (state.cwd !== HOME) this.#push(`${session}# cd '${state.cwd.replaceAll("'", "'\\''")}'`);
  }

  /** Returns all terminals home. One left in a directory or on another host would show the learner where to look. */
  #leaveTerminals(): void {
    for (const { id, host, home, cwd, mode } of Object.values(this.#part.after.shell.sessions)) {
      if (mode === 'closed') continue;
      if (host !== home) this.#push(`? ${id}# exit`);
      if (host !== home || cwd !== HOME) this.#push(`${id}# cd`);
    }
  }
}

/**
 * Whether a click happened while its host's terminal was in use or logged in elsewhere, so that a script cannot
 * reproduce it.
 */
function isClickOnBusyTerminal(inputs: readonly TimedInput[], index: number): boolean {
  const { input, terminal } = inputs[index] ?? {};
  if (input?.kind !== 'shell.request' || !terminal || terminal.mode === 'closed') return false;
  return terminal.host !== input.host || followersOf(inputs, index, input.host).length > 0;
}

export function whyUnwritable({ inputs, after }: RecordedPart, isSetup: boolean): Unwritable | undefined {
  const open = busyHost(after);
  if (open !== undefined) return { problem: 'unfinished', host: open };
  for (const [index, { input }] of inputs.entries()) {
    const host = sessionOf(input) ?? '';
    const line = lineOf(input) ?? '';
    if (line.length > LINE_MAX || /[^\P{Cc}\t]/u.test(line)) return { problem: 'long-line', host };
    if (isClickOnBusyTerminal(inputs, index)) return { problem: 'busy-click', host };
    if (!isSetup && (input.kind === 'zfs.fill' || input.kind === 'guests.kill'))
      return { problem: 'picture-only', host: input.host };
  }
  return undefined;
}

/** Writes the script. In a setup, commands that failed are marked as allowed to fail. */
export function writeScript(part: RecordedPart, style: ScriptStyle, isSetup: boolean): string {
  return new ScriptWriter(part, style, isSetup).write();
}
