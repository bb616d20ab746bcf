/** The script runner. It applies inputs and yields whenever time must pass; the caller decides how fast. */
import type { ShellWorld } from '#shell/types.ts';
import { runSync } from '#simulator/kernel/run-sync.ts';
import { applyDirective, ensureSession } from './directives.ts';
import { isEndless } from './endless.ts';
import { resetSession } from './reset-session.ts';
import type { Command, Condition, ScriptLine } from './script.ts';
import type { ScriptTarget } from './target.ts';

type Target = Pick<ScriptTarget, 'world' | 'apply'>;

/** The virtual time to wait for a command that may keep running, before the script continues. */
const UNCHECKED_WAIT_MS = 120_000;
const DEFAULT_TIMEOUT_MS = 3_600_000;
const SLICE_MS = 5000;
const POLL_MS = 100;
const ERROR_LENGTH_MAX = 400;

export interface Wait {
  readonly kind: 'wait';
  readonly for: 'prompt' | 'check' | 'time';
  readonly session: string;
  /** The most virtual time that may pass before the script continues. */
  readonly maxMs: number;
}

/**
 * A point at which the runner yields. `typing` comes before its line is entered, so that a player can show it
 * character by character.
 */
export type Pause =
  | Wait
  | { readonly kind: 'typing'; readonly session: string; readonly line: string; readonly isSecret: boolean };

export type ScriptFailure = (
  | { readonly kind: 'check'; readonly reasons: readonly string[] }
  | { readonly kind: 'question'; readonly session: string; readonly line: string; readonly question: string }
  | { readonly kind: 'timeout'; readonly session: string; readonly line: string }
  | { readonly kind: 'no-terminal'; readonly session: string; readonly line: string }
  | {
      readonly kind: 'exit';
      readonly line: string;
      readonly code: number;
      readonly expected: number;
      readonly stderr: string;
    }
) & { readonly row?: number | undefined };

export type ScriptRun = Generator<Pause, ScriptFailure | undefined, void>;

export interface RunOptions {
  /** The terminal that `@ key` goes to before any command. Default: the first host. */
  readonly host?: string;
  /** Virtual time that each command, and each wait for a condition, may take. */
  readonly timeoutMs?: number | undefined;
  /** Fail if a command would be typed while the previous one is still prompting for input. */
  readonly isStrict?: boolean | undefined;
  /** Conditions to wait for after the last line. */
  readonly goals?: readonly Condition[];
}

type Running = Command & { readonly row?: number; readonly outputFrom: number };

class Runner {
  readonly #target: Target;
  readonly #timeoutMs: number;
  /** The commands whose exit has yet to be checked, by host. One may be waiting for a `HOST< answer` line. */
  readonly #running = new Map<string, Running>();
  readonly #recorded: Command[] = [];
  readonly #isStrict: boolean;
  #host: string;

  constructor(target: Target, { host, timeoutMs = DEFAULT_TIMEOUT_MS, isStrict = false }: RunOptions) {
    this.#isStrict = isStrict;
    this.#target = target;
    this.#timeoutMs = timeoutMs;
    this.#host = host ?? Object.keys(target.world.hardware.hosts)[0] ?? '';
  }

  *play(line: ScriptLine): ScriptRun {
    if ('host' in line) this.#host = line.host;
    if (line.kind === 'command') return yield* line.isRecorded ? this.#replay(line) : this.#command(line);
    if (line.kind === 'until') return yield* this.until(line.conditions, line.row);
    if (line.kind === 'answer') yield* this.#type(line.text);
    else if (line.kind === 'advance') yield* this.#advance(line.ms);
    else if (line.kind === 'input') this.#target.apply(line.input);
    else if (line.kind !== 'node') applyDirective(this.#target, this.#host, line);
    return undefined;
  }

  /** Waits for commands that are still running after their last answer. */
  *finish(): ScriptRun {
    for (const command of this.#recorded) {
      const { host } = command;
      const hasEnded = { text: '', isMet: () => this.#session(host)?.mode !== 'busy' };
      if (yield* this.until([hasEnded])) return { kind: 'timeout', session: host, ...sourceOf(command) };
    }
    for (const [session, command] of this.#running) {
      const failure = yield* this.#settle(command);
      if (failure) return failure;
      const question = this.#session(session)?.promptText ?? '';
      if (this.#running.has(session)) return { kind: 'question', session, question, ...sourceOf(command) };
    }
    return undefined;
  }

  *until(conditions: readonly Condition[], row?: number): ScriptRun {
    for (const endMs = this.#nowMs + this.#timeoutMs; ;) {
      const reasons = conditions.filter(({ isMet }) => !isMet(this.#target.world)).map(({ text }) => text);
      if (reasons.length === 0) return undefined;
      if (this.#nowMs >= endMs) return { kind: 'check', reasons, row };
      yield { kind: 'wait', for: 'check', session: this.#host, maxMs: endMs - this.#nowMs };
    }
  }

  get #nowMs(): number {
    return this.#target.world.kernel.nowMs;
  }

  #session(host: string) {
    return this.#target.world.shell.sessions[host];
  }

  *#advance(ms: number): Generator<Pause, void, void> {
    for (const endMs = this.#nowMs + ms; this.#nowMs < endMs;)
      yield { kind: 'wait', for: 'time', session: this.#host, maxMs: endMs - this.#nowMs };
  }

  *#type(line: string, session = this.#host): Generator<Pause, void, void> {
    ensureSession(this.#target, session);
    yield { kind: 'typing', session, line, isSecret: this.#session(session)?.mode === 'secret' };
    this.#target.apply({ kind: 'shell.line', session, text: line });
  }

  *#replay(command: Command): ScriptRun {
    const { host, text, exit = 'any' } = command;
    if (Object.hasOwn(this.#target.world.hardware.hosts, host)) ensureSession(this.#target, host);
    if ((this.#session(host)?.mode ?? 'closed') === 'closed')
      return { kind: 'no-terminal', session: host, ...sourceOf(command) };
    if (exit !== 'any') this.#recorded.push(command);
    yield* this.#type(text);
    return undefined;
  }

  *#command(command: Command): ScriptRun {
    const { host, exit = 'any' } = command;
    const earlier = this.#running.get(host);
    const failure = earlier && (yield* this.#settle(earlier));
    if (failure) return failure;
    const { mode, promptText: question = '' } = this.#session(host) ?? {};
    if (this.#isStrict && earlier && this.#running.has(host) && mode !== 'prompt')
      return { kind: 'question', session: host, question, ...sourceOf(earlier) };
    if (exit !== 'any' || command.isFresh) ensureSession(this.#target, host);
    if (command.isFresh) resetSession(this.#target, host);
    if (exit !== 'any' && !this.#running.has(host)) {
      if (this.#session(host)?.mode === 'closed')
        return { kind: 'no-terminal', session: host, ...sourceOf(command) };
      this.#running.set(host, { ...command, outputFrom: this.#target.world.output.length });
    }
    yield* this.#type(command.text);
    return yield* this.#settle(command);
  }

  /** Waits until the terminal wants input that the command has no answer for. Checks the exit code if it has ended. */
  *#settle({ host, answers = [], stopWhen }: Command): ScriptRun {
    const checked = this.#running.get(host);
    const limitMs = checked ? this.#timeoutMs : UNCHECKED_WAIT_MS;
    const unused = new Set(answers);
    for (let endMs = this.#nowMs + limitMs; ;) {
      const { mode = 'closed', promptText = '' } = this.#session(host) ?? {};
      if (mode === 'prompt' || mode === 'closed') return checked && this.#checkEnd(checked);
      if (stopWhen?.isMet(this.#target.world)) {
        this.#target.apply({ kind: 'shell.key', session: host, key: 'ctrl-c' });
        this.#running.delete(host);
        return undefined;
      }
      if (mode === 'busy') {
        const cannotEnd = checked && !stopWhen && isEndless(this.#target.world, host, checked.text);
        if (cannotEnd || this.#nowMs >= endMs)
          return checked && { kind: 'timeout', session: host, ...sourceOf(checked) };
        yield { kind: 'wait', for: 'prompt', session: host, maxMs: endMs - this.#nowMs };
        continue;
      }
      const answer = [...unused].find(({ to }) => promptText.includes(to));
      if (!answer) return undefined;
      unused.delete(answer);
      yield* this.#type(answer.line, host);
      endMs = this.#nowMs + limitMs;
    }
  }

  #checkEnd(command: Running): ScriptFailure | undefined {
    const { host, exit: expected, outputFrom } = command;
    const session = this.#session(host);
    if (session?.mode === 'prompt' && session.pendingInput !== '') return undefined;
    this.#running.delete(host);
    // A command such as `reboot` ends its own session and leaves no exit code.
    if (session?.mode !== 'prompt' || typeof expected !== 'number' || session.lastExit === expected)
      return undefined;
    const printed = (stream: string) =>
      this.#target.world.output
        .slice(outputFrom)
        .filter((chunk) => chunk.session === host && chunk.stream === stream)
        .map(({ text }) => text)
        .join('');
    const stderr = printed('stderr') || printed('stdout').slice(-ERROR_LENGTH_MAX);
    return {
      kind: 'exit',
      code: session.lastExit,
      expected,
      stderr: stderr.slice(0, ERROR_LENGTH_MAX),
      ...sourceOf(command),
    };
  }
}

function sourceOf({ host, text, row }: Command & { readonly row?: number }) {
  return { line: `${host}# ${text}`, row };
}

/**
 * Runs the script and returns its failure, if any.
 * @throws RangeError for a host that does not exist.
 */
export function* runScript(
  lines: readonly ScriptLine[],
  target: Target,
  options: RunOptions = {},
): ScriptRun {
  const runner = new Runner(target, options);
  for (const line of lines) {
    const failure = yield* runner.play(line);
    if (failure) return failure;
  }
  return (yield* runner.finish()) ?? (yield* runner.until(options.goals ?? []));
}

/**
 * How the clock advances while a script waits. `exact` continues at the moment that a command ends; `polled` checks
 * ten times a second. Stored runs depend on both: a Start's own lines are exact, and the setups that it refers to are
 * polled.
 */
export type Timing = 'exact' | 'polled';

export function timeToPass(wait: Wait, { kernel }: Readonly<ShellWorld>, timing: Timing): number {
  if (wait.for === 'time') return Math.min(wait.maxMs, SLICE_MS);
  if (timing === 'polled') return POLL_MS;
  if (wait.for === 'check') return SLICE_MS;
  return Math.min(
    wait.maxMs,
    Math.max(0, (kernel.timers[0]?.atMs ?? Number.POSITIVE_INFINITY) - kernel.nowMs),
  );
}

/** Plays a script without showing how it is typed, and yields whenever time has passed. */
export function* runInSlices(
  lines: readonly ScriptLine[],
  target: Target,
  options: RunOptions,
): Generator<void, ScriptFailure | undefined, void> {
  const run = runScript(lines, target, options);
  for (let next = run.next(); ; next = run.next()) {
    if (next.done) return next.value;
    if (next.value.kind !== 'wait') continue;
    target.apply({ kind: 'advance', ms: timeToPass(next.value, target.world, 'polled') });
    yield;
  }
}

/** Plays a script to its end without showing how it is typed. */
export function runAtOnce(
  lines: readonly ScriptLine[],
  target: Target,
  options: RunOptions = {},
): ScriptFailure | undefined {
  return runSync(runInSlices(lines, target, options));
}

/** Formats a failure for authors and error reports. */
export function describeFailure(failure: ScriptFailure): string {
  switch (failure.kind) {
    case 'check':
      return `Timed out waiting until: ${failure.reasons.join('; ')}.`;
    case 'question':
      return `'${failure.line}' is still waiting for input: ${failure.question}`.trim();
    case 'timeout':
      return `'${failure.line}' did not finish.`;
    case 'no-terminal':
      return `'${failure.line}': ${failure.session} is down.`;
    case 'exit':
      return `'${failure.line}' exited with ${failure.code}, expected ${failure.expected}. ${failure.stderr}`.trim();
  }
}
