/**
 * The cooperative scheduler that runs the shells' coroutines in virtual time. Saved state and timers call them
 * `strands`.
 */

import type { Frame } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import { countStep, isSliceUsedUp } from '../limits.ts';
import type { Run, ShellContext, StrandState, Wait } from '../types.ts';
import { isResumable, newStrand, type Start, type Strand, strandOf, strandState } from './strand.ts';
import { BrokenPipe } from './streams.ts';

/** The steps that a coroutine may take before it must let time pass, so that no loop hangs the page. */
const STEPS_PER_INSTANT = 2000;
const STEPS_PER_INSTANT_MIN = 100;
const BUSY_PAUSE_MS = 10;
const BUSY_PAUSE_MAX_MS = 1000;

/** The scheduler's interface to the terminal. */
export interface LineSource {
  /** Shows the prompt. Returns a line that was typed ahead, null if no line will ever come, or undefined to wait. */
  request(strand: Strand, wait: Wait & { readonly for: 'line' }): string | null | undefined;
  ended(strand: Strand): void;
}

declare module '../../simulator/kernel/types.ts' {
  interface TimerMap {
    /** Wakes a coroutine after a timed wait or a pause. */
    'shell.wake': { strand: number };
    /** Wakes the coroutines that are waiting for an event. */
    'shell.events': Record<string, never>;
  }
}

export class Scheduler {
  readonly #strands: Strand[] = [];
  readonly #lines: LineSource;
  #current: Strand | undefined;
  #isRunning = false;
  #isEventTimerSet = false;
  #isResuming = false;

  constructor(lines: LineSource) {
    this.#lines = lines;
  }

  /** Whether all coroutines can be resumed in a copy of the World. */
  get isResumable(): boolean {
    return this.#strands.every(isResumable);
  }

  /** Whether coroutines are being rerun up to the point where they were waiting in the copied World. */
  get isResuming(): boolean {
    return this.#isResuming;
  }

  /** The coroutines as plain data for the World. Valid once all of them are waiting. */
  get state(): readonly StrandState[] {
    return this.#strands.map(strandState);
  }

  get current(): Strand | undefined {
    return this.#current;
  }

  /** The coroutines of a session, oldest first. */
  of(session: string): readonly Strand[] {
    return this.#strands.filter((strand) => strand.session === session);
  }

  foreground(session: string): readonly Strand[] {
    return this.#strands.filter((strand) => strand.session === session && strand.isForeground);
  }

  all(): readonly Strand[] {
    return this.#strands;
  }

  /** The coroutine that is waiting for keyboard input in this session. */
  reader(session: string): Strand | undefined {
    return this.foreground(session).findLast((strand) => strand.wait?.for === 'line' && !strand.signal);
  }

  /** Starts a coroutine as a child of the current one. */
  start(ctx: ShellContext, start: Start): Strand {
    const strand = newStrand(ctx.world.shell.nextStrandId++, ctx.nowMs, start, this.#current);
    this.#strands.push(strand);
    return strand;
  }

  /** Loads the coroutines of a copied World. They cannot run until `resume` is called. */
  load(states: readonly StrandState[]): void {
    this.#strands.push(...states.map(strandOf));
  }

  /** Restarts the loaded coroutines. `begin` returns the generator of each one that is not restarted by its parent. */
  resume(states: readonly StrandState[], begin: (strand: Strand) => Run | undefined): void {
    for (const [index, strand] of this.#strands.entries()) {
      const run = begin(strand);
      if (run) strand.run = run;
      this.#comeToWait(strand, states[index]?.isWaiting ?? false);
    }
  }

  /** Gives a loaded child coroutine its generator. Called by its parent while resuming. */
  adopt(id: number, begin: (root: Frame) => Run): Strand {
    const strand = this.#strands.find((other) => other.id === id);
    if (!strand?.root) throw new Error(`Strand ${id} is not there to be resumed.`);
    strand.run = begin(strand.root);
    return strand;
  }

  #comeToWait(strand: Strand, isWaiting: boolean): void {
    this.#current = strand;
    this.#isResuming = true;
    try {
      const step = strand.run.next();
      if (step.done) throw new Error(`Strand ${strand.id} ended when it was resumed.`);
      strand.wait = isWaiting ? step.value : undefined;
      strand.from = step.value.from;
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
    for (const strand of [...this.#strands]) {
      if (!this.#isRunnable(strand)) continue;
      hasProgressed = true;
      if (this.#isExhausted(ctx, strand)) this.#pause(ctx, strand);
      else this.#step(ctx, strand);
    }
    return hasProgressed;
  }

  #isRunnable(strand: Strand): boolean {
    if (strand.exitCode !== undefined) return false;
    if (strand.signal) return true;
    if (strand.isStopped || strand.isPaused) return false;
    return strand.wait === undefined || (strand.wait.for === 'condition' && strand.wait.isMet());
  }

  #isExhausted(ctx: ShellContext, strand: Strand): boolean {
    if (strand.stepsAtMs !== ctx.nowMs) {
      strand.stepsAtMs = ctx.nowMs;
      strand.steps = 0;
    }
    const budget = Math.max(STEPS_PER_INSTANT_MIN, STEPS_PER_INSTANT >> strand.exhaustions);
    const isDue =
      strand.wait?.for === 'condition' && strand.wait.isBetweenCommands === true && isSliceUsedUp();
    return !strand.signal && (strand.steps++ >= budget || isDue);
  }

  #pause(ctx: ShellContext, strand: Strand): void {
    const ms = Math.min(BUSY_PAUSE_MAX_MS, BUSY_PAUSE_MS * 2 ** Math.min(strand.exhaustions, 10));
    strand.exhaustions++;
    strand.isPaused = true;
    strand.timer = ctx.schedule(ms, 'shell.wake', { strand: strand.id });
  }

  #step(ctx: ShellContext, strand: Strand): void {
    countStep();
    const before = this.#current;
    this.#current = strand;
    const { signal, resume } = strand;
    this.#disarm(ctx, strand);
    try {
      const go = () => (signal ? strand.run.throw(signal) : strand.run.next(resume));
      const result = ctx.because(strand.cause, go);
      if (result.done) this.#end(ctx, strand, result.value);
      else this.#arm(ctx, strand, result.value);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      this.#end(
        ctx,
        strand,
        error instanceof Interrupted ? error.exitCode : error instanceof BrokenPipe ? 141 : 1,
        error,
      );
    } finally {
      this.#current = before;
    }
  }

  #disarm(ctx: ShellContext, strand: Strand): void {
    ctx.cancel(strand.timer);
    strand.timer = undefined;
    strand.wait = undefined;
    strand.resume = undefined;
    strand.signal = undefined;
    strand.isPaused = false;
  }

  #arm(ctx: ShellContext, strand: Strand, wait: Wait): void {
    strand.wait = wait;
    strand.from = wait.from;
    if (wait.for !== 'condition') strand.exhaustions = 0;
    const line = wait.for === 'line' ? this.#lines.request(strand, wait) : undefined;
    if (line !== undefined) this.answer(strand, line);
    else if (wait.for !== 'condition' && wait.ms !== undefined) {
      strand.timer = ctx.schedule(Math.max(0, wait.ms), 'shell.wake', { strand: strand.id });
    }
  }

  /** Gives a waiting reader its line. */
  answer(strand: Strand, line: string | null): void {
    strand.wait = undefined;
    strand.resume = { line };
  }

  #end(ctx: ShellContext, strand: Strand, exitCode: number, fault?: Error): void {
    ctx.cancel(strand.timer);
    strand.exitCode = exitCode;
    strand.fault = fault;
    this.#strands.splice(this.#strands.indexOf(strand), 1);
    this.#lines.ended(strand);
  }

  /** A timer of `shell.wake` fired. */
  wake(ctx: ShellContext, id: number): void {
    const strand = this.#strands.find((other) => other.id === id);
    if (!strand) return;
    strand.timer = undefined;
    if (strand.isPaused) strand.isPaused = false;
    else strand.wait = undefined;
    this.run(ctx);
  }

  /** Schedules the coroutines that are waiting for an event to continue after the current handler. */
  noticeEvent(ctx: ShellContext): void {
    if (this.#isEventTimerSet || !this.#strands.some((strand) => strand.wait?.for === 'event')) return;
    this.#isEventTimerSet = true;
    ctx.schedule(0, 'shell.events', {});
  }

  wakeForEvents(ctx: ShellContext): void {
    this.#isEventTimerSet = false;
    for (const strand of this.#strands) {
      if (strand.wait?.for === 'event') strand.wait = undefined;
    }
    this.run(ctx);
  }

  /**
   * Throws an error into these coroutines. Those that only wait for others are skipped, since it propagates to them.
   */
  signal(strands: readonly Strand[], make: () => Error): void {
    for (const strand of strands) {
      if (strand.wait?.for === 'condition' && strand.wait.isJoin) continue;
      strand.signal = make();
      strand.isStopped = false;
    }
  }

  /** Ends coroutines silently, running their `finally` blocks. */
  kill(ctx: ShellContext, strands: readonly Strand[], exitCode: number): void {
    for (const strand of [...strands].reverse()) {
      if (strand.exitCode !== undefined || strand === this.#current) continue;
      strand.run.return(exitCode);
      this.#end(ctx, strand, exitCode);
    }
  }

  /** All coroutines of the current command line, including the current one. */
  relatives(): readonly Strand[] {
    const origin = this.#current?.ancestors.at(-1) ?? this.#current?.id;
    return this.#strands.filter(({ id, ancestors }) => (ancestors.at(-1) ?? id) === origin);
  }

  /** A coroutine and all its descendants. */
  family(root: Strand): readonly Strand[] {
    return this.#strands.filter((strand) => strand === root || strand.ancestors.includes(root.id));
  }
}
