/**
 * Plays the current run of a scene (a page's simulation): applies inputs, drives the clock and exposes the state as
 * signals. The subclass `Scene` adds loading and saving.
 */

import { batch, type Signal, signal } from '@preact/signals';
import type { JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';
import type { Input, KernelWorld } from '#simulator/kernel/types.ts';
import { ChangeQueue } from './change-queue.ts';
import { advanceToActivity, type ClockSpeed, passTime, virtualMs, watchActivity } from './clock-speed.ts';
import { messageOf, type Notice } from './notice.ts';
import type { HasTime } from './page-clock.ts';
import { RedrawRate } from './redraw-rate.ts';
import type { LoadedRun } from './run-loader.ts';
import type { SceneRuntime } from './runtime.ts';
import { meterWork, NO_WORK, type ShellWork } from './shell-work.ts';
import { type Loss, WorkGuard } from './work-guard.ts';

const HOUR_MS = 3_600_000;
/** "Skip to next event" gives up after this much virtual time. */
const SEARCH_HOURS_MAX = 24;

/** A point in a run: the number of inputs applied and the virtual time. */
export interface SceneMark {
  readonly position: number;
  readonly atMs: number;
}

/** The loading state of a scene. `asleep` means that no widget has asked it to load yet. */
export type SceneStatus = 'asleep' | 'loading' | 'ready' | 'failed';

type UndoKind = 'undos' | 'resets';

interface ChangeOptions<W extends KernelWorld> {
  /** The inputs that the change has yet to apply. */
  readonly inputs?: readonly Input[];
  /** The elapsed real time, if the change is a tick of the clock. */
  readonly tickMs?: number;
  /** What the change would discard. Every change that shortens the journal has to say so. */
  readonly loss?: (simulation: Simulation<W>) => Loss | undefined;
}

/** Acting at an earlier moment discards the inputs after it. */
function laterInputs<W extends KernelWorld>({ position, journal }: Simulation<W>): Loss | undefined {
  return position < journal.entries.length ? { topic: 'rewound', from: position } : undefined;
}

export class Playback<W extends KernelWorld> {
  readonly status: Signal<SceneStatus> = signal('asleep');
  /** Incremented when the World may have changed visibly. */
  readonly version = signal(0);
  /** Incremented when views should update: on each change, but rarely while only time passes. */
  readonly redraws = signal(0);
  /** Incremented when the past changes (rewind, undo, reset), so views must redraw from scratch. */
  readonly generation = signal(0);
  /** Incremented for each new run: start, reset or another saved run. */
  readonly runs = signal(0);
  /** Incremented when `restore` replaces the journal. */
  readonly restores = signal(0);
  /** Virtual time at which the setup ended and the run began. */
  readonly startMs = signal(0);
  readonly nowMs = signal(0);
  readonly endMs = signal(0);
  readonly isInPast = signal(false);
  readonly canUndo = signal(false);
  /** Whether another window drives this cluster's clock. */
  readonly isLed = signal(false);
  /** Whether another browser tab owns the run. The clock is then stopped in this tab, whatever the pace. */
  readonly isSuspended = signal(false);
  readonly pace: Signal<ClockSpeed> = signal('paused');
  readonly notice: Signal<Notice | undefined> = signal(undefined);
  /** The inputs that were last dropped, because the learner chose to keep the work that they would have discarded. */
  readonly refusedInputs = signal<readonly Input[]>([]);
  readonly guard = new WorkGuard({
    entries: () => this.current?.simulation.journal.entries ?? [],
    isHousekeeping: (input) => this.current?.runtime.isHousekeeping(input) ?? false,
  });

  readonly #redrawRate = new RedrawRate();
  readonly #takeBackListeners = new Set<(kind: UndoKind) => void>();
  readonly #queue = new ChangeQueue(
    (error) => this.#crash(error),
    (inputs) => {
      if (this.isInPast.peek()) this.returnToPresent();
      this.refusedInputs.value = inputs;
    },
  );
  /**
   * Inputs that wait for a program to download or for the learner's consent; undefined while nothing waits. The clock
   * is stopped meanwhile.
   */
  readonly pending = this.#queue.pending;

  protected current: LoadedRun<W> | undefined;
  readonly #defaultPace: ClockSpeed;
  #paceBeforeRewind: ClockSpeed | undefined;
  #paceBeforeIdle: ClockSpeed | undefined;
  #searchedMs = 0;
  /** Virtual time that is due but has not been computed yet. */
  #owedMs = 0;
  #seen = 0;
  #shellWork = NO_WORK;

  constructor(defaultPace: ClockSpeed) {
    this.#defaultPace = defaultPace;
  }

  /** The current World; undefined until the simulator has loaded. */
  get world(): Readonly<W> | undefined {
    return this.current?.simulation.world;
  }

  /** The shell work (see `ShellWork`) that the run's commands have used so far, including undone commands. */
  get shellWork(): ShellWork {
    return this.#shellWork;
  }

  /** Calls back when an input is undone or a run with inputs is reset. Returns a function that unsubscribes. */
  onTakeBack(listener: (kind: UndoKind) => void): () => void {
    this.#takeBackListeners.add(listener);
    return () => this.#takeBackListeners.delete(listener);
  }

  protected reportTakeBack(kind: UndoKind): void {
    for (const listener of this.#takeBackListeners) listener(kind);
  }

  /** Applies inputs now. After a rewind, this discards the rest of the run, once the learner has agreed. */
  apply(...inputs: readonly Input[]): void {
    const remainingInputs = [...inputs];
    this.current?.runtime.prefetch?.(inputs);
    this.guard.onInputs(inputs);
    const act = (simulation: Simulation<W>, { isHousekeeping }: SceneRuntime<W>): void => {
      if (simulation.position < simulation.journal.entries.length) this.reportTakeBack('undos');
      if (simulation.isInPast) this.generation.value++;
      for (const input of [...remainingInputs]) {
        simulation.apply(input);
        remainingInputs.shift();
      }
      if (this.#paceBeforeRewind) this.setPace(this.#paceBeforeRewind);
      if (this.#paceBeforeIdle && !inputs.every(isHousekeeping)) this.setPace(this.#paceBeforeIdle);
    };
    this.change(act, { inputs: remainingInputs, loss: laterInputs });
  }

  /** Advances virtual time by `ms`, regardless of the speed. */
  advance(ms: number): void {
    let targetMs: number | undefined;
    this.change((simulation) => {
      targetMs ??= simulation.nowMs + ms;
      simulation.apply({ kind: 'advance', ms: targetMs - simulation.nowMs });
    });
  }

  setPace(pace: ClockSpeed): void {
    this.#paceBeforeRewind = undefined;
    this.#paceBeforeIdle = undefined;
    if (this.notice.peek()?.code === 'idle') this.notice.value = undefined;
    this.#searchedMs = 0;
    this.#owedMs = 0;
    if (pace !== this.pace.peek()) this.#redraw();
    this.pace.value = pace;
  }

  /** Pauses with a notice. The learner's next input starts the clock again. */
  pauseUntilInput(): void {
    const pace = this.pace.peek();
    this.setPace('paused');
    this.#paceBeforeIdle = pace;
    this.notice.value = { code: 'idle' };
  }

  /** Rewinds to a virtual time and pauses there. */
  rewindTo(atMs: number): void {
    const pace = this.#paceBeforeRewind ?? this.#paceBeforeIdle ?? this.pace.peek();
    this.change((simulation) => {
      simulation.rewindToTime(atMs);
      this.generation.value++;
    });
    this.setPace('paused');
    this.#paceBeforeRewind = pace === 'event' ? this.#defaultPace : pace;
  }

  /** Shows the latest moment again, and lets time run on as before the rewind. */
  returnToPresent(): void {
    // An exam whose time runs out during a question must be graded in the present.
    if (this.guard.isAsking) this.#queue.clear();
    const pace = this.#paceBeforeRewind;
    this.rewindTo(this.endMs.peek());
    this.setPace(pace ?? this.#defaultPace);
  }

  /** Makes the moment that is shown the present, once the learner has agreed to lose any later inputs, and calls `act`. */
  continueHere(act: () => void): void {
    const mark = this.mark();
    void this.guard
      .afterConsent({ topic: 'rewound', from: mark.position }, () => {
        if (mark.position < (this.current?.simulation.journal.entries.length ?? 0))
          this.reportTakeBack('undos');
        if (this.isInPast.peek()) this.returnTo(mark);
        act();
      })
      .then((isAgreed) => isAgreed || this.returnToPresent());
  }

  /** Undoes the user's last input, and after a rewind also the later ones. */
  undo(): void {
    const act = (simulation: Simulation<W>, { isHousekeeping, prepare }: SceneRuntime<W>): void => {
      const appliedEntries = simulation.journal.entries.slice(0, simulation.position);
      const position = appliedEntries.findLastIndex(({ input }) => !isHousekeeping(input));
      const entry = appliedEntries[position];
      if (!entry) return;
      this.reportTakeBack('undos');
      simulation.truncate(position, entry.atMs);
      prepare(simulation);
      this.generation.value++;
    };
    this.change(act, { loss: laterInputs });
  }

  /** Returns the current point in the run, for `returnTo`. */
  mark(): SceneMark {
    return { position: this.current?.simulation.position ?? 0, atMs: this.nowMs.peek() };
  }

  /** Truncates the run at a mark, discarding everything after it. */
  returnTo({ position, atMs }: SceneMark): void {
    const act = (simulation: Simulation<W>): void => {
      simulation.truncate(position, atMs);
      this.generation.value++;
    };
    this.change(act, { loss: () => ({ topic: 'experiments', from: position }) });
  }

  /** Replaces the journal and World with a script's (see `Simulation.resume`), and drops the inputs that are waiting. */
  restore(entries: readonly JournalEntry[], world: W, beforeReplay: () => void): void {
    this.#queue.clear();
    const act = (simulation: Simulation<W>): void => {
      simulation.resume(entries, world, beforeReplay);
      this.guard.release();
      for (const counter of [this.restores, this.generation, this.version]) counter.value++;
    };
    this.change(act, { loss: () => ({ topic: 'experiments', from: 0 }) });
  }

  /** Called by the page clock with the elapsed real time. Returns true if work is left for the next call. */
  tick(realMs: number, hasTime: HasTime = () => true): boolean {
    if (this.pending.peek()) return false;
    const pace = this.pace.peek();
    const advanceClock = (simulation: Simulation<W>, runtime: SceneRuntime<W>): void => {
      if (pace === 'event') this.#search(simulation, runtime, hasTime);
      else {
        const dueMs = Math.min(
          this.#owedMs + virtualMs(pace, realMs),
          virtualMs(pace, Number.POSITIVE_INFINITY),
        );
        this.#owedMs = passTime(simulation, dueMs, hasTime);
      }
    };
    this.change(advanceClock, { tickMs: realMs });
    return this.#owedMs > 0 || this.pace.peek() === 'event';
  }

  #search(simulation: Simulation<W>, runtime: SceneRuntime<W>, hasTime: HasTime): void {
    const from = simulation.nowMs;
    const result = advanceToActivity(simulation, runtime, HOUR_MS, hasTime);
    this.#searchedMs += simulation.nowMs - from;
    if (result === 'found') this.setPace('paused');
    else if (this.#searchedMs >= SEARCH_HOURS_MAX * HOUR_MS) {
      // No event was found. Rewind, so that the search does not add a day to the run and to every downtime.
      const { entries } = simulation.journal;
      const atMs = Math.max(entries.at(-1)?.atMs ?? 0, simulation.nowMs - this.#searchedMs);
      this.returnTo({ position: entries.length, atMs });
      this.setPace('paused');
      this.notice.value = { code: 'nothing-happened', hours: SEARCH_HOURS_MAX };
    }
  }

  /** Replaces the current run. */
  protected adopt(run: LoadedRun<W>): void {
    // Keep a speed that the user chose while the first run was loading.
    const chosen = this.current ? 'paused' : this.pace.peek();
    const pace = chosen === 'paused' ? this.#defaultPace : chosen;
    this.#queue.clear();
    this.current = run;
    this.guard.onRun();
    this.#shellWork = run.shellWork ?? NO_WORK;
    batch(() => {
      this.notice.value = run.notice;
      this.status.value = 'ready';
      this.startMs.value = run.simulation.startMs;
      this.runs.value++;
      this.generation.value++;
      this.version.value++;
      this.setPace(run.notice?.code === 'partial' ? 'paused' : pace);
      this.#publish(run);
      this.#redraw();
    });
  }

  /** Applies a change to the current run and updates the signals. Every change goes through here. */
  protected change(
    act: (simulation: Simulation<W>, runtime: SceneRuntime<W>) => void,
    { inputs = [], tickMs, loss }: ChangeOptions<W> = {},
  ): void {
    const run = this.current;
    if (!run || this.status.peek() !== 'ready') return;
    const apply = () => {
      if (this.status.peek() === 'failed') return;
      const generation = this.generation.peek();
      const addWork = meterWork(run.runtime.totalWork);
      const hasActivity = watchActivity(run.simulation, run.runtime);
      act(run.simulation, run.runtime);
      // Do not count the shell work of a rewind or undo, which only replays commands that were already counted.
      if (generation === this.generation.peek()) this.#shellWork = addWork(this.#shellWork);
      this.#publish(run);
      this.#redraw(tickMs === undefined || hasActivity() ? undefined : tickMs);
    };
    const consent = () => {
      const lost = loss?.(run.simulation);
      return lost && this.guard.consent(lost);
    };
    this.#queue.add({ run: () => batch(apply), inputs, consent });
  }

  #redraw(quietMs?: number): void {
    if (quietMs === undefined) this.#redrawRate.restart();
    if (this.#redrawRate.isDue(quietMs ?? 0)) this.redraws.value = this.redraws.peek() + 1;
  }

  #crash(error: unknown): void {
    this.setPace('paused');
    this.notice.value = { code: 'crashed', detail: messageOf(error) };
    this.status.value = 'failed';
  }

  #publish({ simulation, runtime }: LoadedRun<W>): void {
    const { world, journal, position } = simulation;
    const seen = world.events.length + runtime.outputCount(world) + position;
    if (seen !== this.#seen) this.version.value++;
    this.#seen = seen;
    this.nowMs.value = simulation.nowMs;
    this.endMs.value = simulation.endMs;
    this.isInPast.value = simulation.isInPast;
    const first = journal.entries.findIndex(({ input }) => !runtime.isHousekeeping(input));
    this.canUndo.value = first >= 0 && first < position;
  }
}
