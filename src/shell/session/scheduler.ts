/** The cooperative scheduler that runs the shells' coroutines in virtual time. */

import type { Frame } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import { countStep, isSliceUsedUp } from '../limits.ts';
import type { CoroutineState, ProgramRun, ShellContext, Wait } from '../types.ts';
import {
  type Coroutine,
  type CoroutineOptions,
  coroutineState,
  isResumable,
  newCoroutine,
  restoreCoroutine,
} from './coroutine.ts';
import { BrokenPipe } from './streams.ts';

/** The steps that a coroutine may take before it must let time pass, so that no loop hangs the page. */
const STEPS_PER_INSTANT = 2000;
const STEPS_PER_INSTANT_MIN = 100;
const BUSY_PAUSE_MS = 10;
const BUSY_PAUSE_MAX_MS = 1000;

/** The scheduler's interface to the terminal. */
export interface LineSource {
  /** Shows the prompt. Returns a line that was typed ahead, null if no line will ever come, or undefined to wait. */
  request(coroutine: Coroutine, wait: Wait & { readonly for: 'line' }): string | null | undefined;
  ended(coroutine: Coroutine): void;
}

declare module '#simulator/kernel/types.ts' {
  interface TimerMap {
    /** Wakes a coroutine after a timed wait or a pause. */
    'shell.wake': { coroutine: number };
    /** Wakes the coroutines that are waiting for an event. */
    'shell.events': Record<string, never>;
  }
}

export class Scheduler {
  readonly #coroutines: Coroutine[] = [];
  readonly #lines: LineSource;
  #current: Coroutine | undefined;
  #isRunning = false;
  #isEventTimerSet = false;
  #isResuming = false;

  constructor(lines: LineSource) {
    this.#lines = lines;
  }

  /** Whether all coroutines can be resumed in a copy of the World. */
  get isResumable(): boolean {
    return this.#coroutines.every(isResumable);
  }

  /** Whether coroutines are being rerun up to the point where they were waiting in the copied World. */
  get isResuming(): boolean {
    return this.#isResuming;
  }

  /** The coroutines as plain data for the World. Valid once all of them are waiting. */
  get state(): readonly CoroutineState[] {
    return this.#coroutines.map(coroutineState);
  }

  get current(): Coroutine | undefined {
    return this.#current;
  }

  /** The coroutines of a session, oldest first. */
  of(session: string): readonly Coroutine[] {
    return this.#coroutines.filter((coroutine) => coroutine.session === session);
  }

  foreground(session: string): readonly Coroutine[] {
    return this.#coroutines.filter((coroutine) => coroutine.session === session && coroutine.isForeground);
  }

  all(): readonly Coroutine[] {
    return this.#coroutines;
  }

  /** The coroutine that is waiting for keyboard input in this session. */
  reader(session: string): Coroutine | undefined {
    return this.foreground(session).findLast(
      (coroutine) => coroutine.wait?.for === 'line' && !coroutine.signal,
    );
  }

  /** Starts a coroutine as a child of the current one. */
  start(ctx: ShellContext, start: CoroutineOptions): Coroutine {
    const coroutine = newCoroutine(ctx.world.shell.nextCoroutineId++, ctx.nowMs, start, this.#current);
    this.#coroutines.push(coroutine);
    return coroutine;
  }

  /** Loads the coroutines of a copied World. They cannot run until `resume` is called. */
  load(states: readonly CoroutineState[]): void {
    this.#coroutines.push(...states.map(restoreCoroutine));
  }

  /** Restarts the loaded coroutines. `begin` returns the generator of each one that is not restarted by its parent. */
  resume(states: readonly CoroutineState[], begin: (coroutine: Coroutine) => ProgramRun | undefined): void {
    for (const [index, coroutine] of this.#coroutines.entries()) {
      const run = begin(coroutine);
      if (run) coroutine.run = run;
      this.#replayToWait(coroutine, states[index]?.isWaiting ?? false);
    }
  }

  /** Gives a loaded child coroutine its generator. Called by its parent while resuming. */
  adopt(id: number, begin: (root: Frame) => ProgramRun): Coroutine {
    const coroutine = this.#coroutines.find((other) => other.id === id);
    if (!coroutine?.root) throw new Error(`Coroutine ${id} is not there to be resumed.`);
    coroutine.run = begin(coroutine.root);
    return coroutine;
  }

  #replayToWait(coroutine: Coroutine, isWaiting: boolean): void {
    this.#current = coroutine;
    this.#isResuming = true;
    try {
      const step = coroutine.run.next();
      if (step.done) throw new Error(`Coroutine ${coroutine.id} ended when it was resumed.`);
      coroutine.wait = isWaiting ? step.value : undefined;
      coroutine.from = step.value.from;
    } finally {
      this.#isResuming = false;
      this.#current = undefined;
    }
  }

  /** Runs all runnable coroutines until every one is waiting. */
  run(ctx: ShellContext): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      while (this.#pass(ctx));
    } finally {
      this.#isRunning = false;
    }
  }

  #pass(ctx: ShellContext): boolean {
    let hasProgressed = false;
    for (const coroutine of [...this.#coroutines]) {
      if (!this.#isRunnable(coroutine)) continue;
      hasProgressed = true;
      if (this.#isExhausted(ctx, coroutine)) this.#pause(ctx, coroutine);
      else this.#step(ctx, coroutine);
    }
    return hasProgressed;
  }

  #isRunnable(coroutine: Coroutine): boolean {
    if (coroutine.exitCode !== undefined) return false;
    if (coroutine.signal) return true;
    if (coroutine.isStopped || coroutine.isPaused) return false;
    return coroutine.wait === undefined || (coroutine.wait.for === 'condition' && coroutine.wait.isMet());
  }

  #isExhausted(ctx: ShellContext, coroutine: Coroutine): boolean {
    if (coroutine.stepsAtMs !== ctx.nowMs) {
      coroutine.stepsAtMs = ctx.nowMs;
      coroutine.steps = 0;
    }
    const budget = Math.max(STEPS_PER_INSTANT_MIN, STEPS_PER_INSTANT >> coroutine.exhaustions);
    const isDue =
      coroutine.wait?.for === 'condition' && coroutine.wait.isBetweenCommands === true && isSliceUsedUp();
    return !coroutine.signal && (coroutine.steps++ >= budget || isDue);
  }

  #pause(ctx: ShellContext, coroutine: Coroutine): void {
    const ms = Math.min(BUSY_PAUSE_MAX_MS, BUSY_PAUSE_MS * 2 ** Math.min(coroutine.exhaustions, 10));
    coroutine.exhaustions++;
    coroutine.isPaused = true;
    coroutine.timer = ctx.schedule(ms, 'shell.wake', { coroutine: coroutine.id });
  }

  #step(ctx: ShellContext, coroutine: Coroutine): void {
    countStep();
    const before = this.#current;
    this.#current = coroutine;
    const { signal, resume } = coroutine;
    this.#disarm(ctx, coroutine);
    try {
      const go = () => (signal ? coroutine.run.throw(signal) : coroutine.run.next(resume));
      const result = ctx.because(coroutine.cause, go);
      if (result.done) this.#end(ctx, coroutine, result.value);
      else this.#arm(ctx, coroutine, result.value);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      this.#end(
        ctx,
        coroutine,
        error instanceof Interrupted ? error.exitCode : error instanceof BrokenPipe ? 141 : 1,
        error,
      );
    } finally {
      this.#current = before;
    }
  }

  #disarm(ctx: ShellContext, coroutine: Coroutine): void {
    ctx.cancel(coroutine.timer);
    coroutine.timer = undefined;
    coroutine.wait = undefined;
    coroutine.resume = undefined;
    coroutine.signal = undefined;
    coroutine.isPaused = false;
  }

  #arm(ctx: ShellContext, coroutine: Coroutine, wait: Wait): void {
    coroutine.wait = wait;
    coroutine.from = wait.from;
    if (wait.for !== 'condition') coroutine.exhaustions = 0;
    const line = wait.for === 'line' ? this.#lines.request(coroutine, wait) : undefined;
    if (line !== undefined) this.answer(coroutine, line);
    else if (wait.for !== 'condition' && wait.ms !== undefined) {
      coroutine.timer = ctx.schedule(Math.max(0, wait.ms), 'shell.wake', { coroutine: coroutine.id });
    }
  }

  /** Gives a waiting reader its line. */
  answer(coroutine: Coroutine, line: string | null): void {
    coroutine.wait = undefined;
    coroutine.resume = { line };
  }

  #end(ctx: ShellContext, coroutine: Coroutine, exitCode: number, fault?: Error): void {
    ctx.cancel(coroutine.timer);
    coroutine.exitCode = exitCode;
    coroutine.fault = fault;
    this.#coroutines.splice(this.#coroutines.indexOf(coroutine), 1);
    this.#lines.ended(coroutine);
  }

  /** Handles a `shell.wake` timer: ends the coroutine's pause or timed wait. */
  wake(ctx: ShellContext, id: number): void {
    const coroutine = this.#coroutines.find((other) => other.id === id);
    if (!coroutine) return;
    coroutine.timer = undefined;
    if (coroutine.isPaused) coroutine.isPaused = false;
    else coroutine.wait = undefined;
    this.run(ctx);
  }

  /** Schedules the coroutines that are waiting for an event to continue after the current handler. */
  noticeEvent(ctx: ShellContext): void {
    if (this.#isEventTimerSet || !this.#coroutines.some((coroutine) => coroutine.wait?.for === 'event'))
      return;
    this.#isEventTimerSet = true;
    ctx.schedule(0, 'shell.events', {});
  }

  wakeForEvents(ctx: ShellContext): void {
    this.#isEventTimerSet = false;
    for (const coroutine of this.#coroutines) {
      if (coroutine.wait?.for === 'event') coroutine.wait = undefined;
    }
    this.run(ctx);
  }

  /**
   * Throws an error into these coroutines. Those that only wait for others are skipped, since it propagates to them.
   */
  signal(coroutines: readonly Coroutine[], make: () => Error): void {
    for (const coroutine of coroutines) {
      if (coroutine.wait?.for === 'condition' && coroutine.wait.isJoin) continue;
      coroutine.signal = make();
      coroutine.isStopped = false;
    }
  }

  /** Ends coroutines silently, running their `finally` blocks. */
  kill(ctx: ShellContext, coroutines: readonly Coroutine[], exitCode: number): void {
    for (const coroutine of [...coroutines].reverse()) {
      if (coroutine.exitCode !== undefined || coroutine === this.#current) continue;
      coroutine.run.return(exitCode);
      this.#end(ctx, coroutine, exitCode);
    }
  }

  /** All coroutines of the current command line, including the current one. */
  relatives(): readonly Coroutine[] {
    const origin = this.#current?.ancestors.at(-1) ?? this.#current?.id;
    return this.#coroutines.filter(({ id, ancestors }) => (ancestors.at(-1) ?? id) === origin);
  }

  /** A coroutine and all its descendants. */
  family(root: Coroutine): readonly Coroutine[] {
    return this.#coroutines.filter(
      (coroutine) => coroutine === root || coroutine.ancestors.includes(root.id),
    );
  }
}
