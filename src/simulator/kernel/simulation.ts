/** Runs a simulation: applies inputs, records them in a journal, and rewinds by replaying from checkpoints. */
import { createEngine, type Engine } from './engine.ts';
import { NotLoaded } from './not-loaded.ts';
import type { Input, KernelWorld, ParsedInput, SubsystemFactory } from './types.ts';

/** A checkpoint (a copy of the World) is taken after this much virtual time, or this many inputs. */
const CHECKPOINT_EVERY_MS = 30_000;
const CHECKPOINT_EVERY_INPUTS = 16;
/** If a checkpoint could not be taken, retry after this much virtual time. */
const CHECKPOINT_RETRY_MS = 250;
/** A long run spaces its checkpoints by this share of its length, which keeps their number bounded. */
const CHECKPOINT_SHARE = 1 / 24;
const CHECKPOINTS_MAX = 64;

/** The initial state and subsystems of a simulation. `start` must return an equal World on every call. */
export interface SimulationDefinition<W extends KernelWorld> {
  readonly start: () => W;
  /** Does the work of the first `start` in advance, and yields its progress wherever it may be paused. */
  readonly prepare?: () => Generator<number, void, void>;
  readonly subsystems: readonly SubsystemFactory<W>[];
  /** Returns a copy that shares no mutable state (see `cloneWorld`). */
  readonly clone: (world: W) => W;
}

/** How a run keeps its past. */
export interface RunOptions {
  /** Checkpoints make rewinding fast and playing slower. Without them, a rewind replays from the start. */
  readonly keepsCheckpoints?: boolean;
}

/** One input and the virtual time at which it was applied. */
export interface JournalEntry {
  readonly atMs: number;
  readonly input: Input;
}

/** All inputs and the end time of a run. Replaying them from the same start reproduces the World. */
export interface Journal {
  readonly entries: readonly JournalEntry[];
  readonly endMs: number;
}

interface Checkpoint<W> {
  readonly world: W;
  readonly nowMs: number;
  readonly entriesApplied: number;
  /** Called before the run rewinds past this checkpoint. Set only if its World was computed elsewhere; see `resume`. */
  readonly beforeReplay?: () => void;
}

/**
 * Deep-copies plain data. Shared references stay shared, because handlers may compare by identity. Strings are
 * immutable and not copied, so long ones cost a checkpoint nothing. `copies` maps objects to their existing copies.
 */
function deepCopy<T>(value: T, copies: Map<object, unknown>): T;
function deepCopy(value: unknown, copies: Map<object, unknown>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = copies.get(value);
  if (known !== undefined) return known;
  const copy: unknown[] | Record<string, unknown> = Array.isArray(value) ? [...value] : { ...value };
  copies.set(value, copy);
  if (Array.isArray(copy)) for (let at = 0; at < copy.length; at++) copy[at] = deepCopy(copy[at], copies);
  else
    for (const key of Object.keys(copy)) {
      const item = copy[key];
      if (typeof item === 'object') copy[key] = deepCopy(item, copies);
    }
  return copy;
}

/**
 * Deep-copies a World. The arrays named in `appendOnly` are long lists of immutable entries and are copied shallowly.
 */
export function cloneWorld<W extends KernelWorld>(world: W, appendOnly: readonly (keyof W)[]): W {
  const rest = { ...world };
  for (const key of appendOnly) delete rest[key];
  const copy = deepCopy(rest, new Map());
  for (const key of appendOnly) {
    const list = world[key];
    if (list !== undefined) Object.assign(copy, { [key]: Array.isArray(list) ? list.slice() : list });
  }
  return copy;
}

/**
 * One run of the simulator: the World, its journal and the checkpoints for rewinding. All inputs go through `apply`.
 */
export class Simulation<W extends KernelWorld> {
  /** Virtual time of the first World. Nothing before it can be reached. */
  readonly startMs: number;
  readonly #definition: SimulationDefinition<W>;
  readonly #keepsCheckpoints: boolean;
  #engine: Engine<W>;
  #entries: JournalEntry[] = [];
  #checkpoints: Checkpoint<W>[] = [];
  /** The number of journal entries applied to the current World; fewer than all after a rewind. */
  #applied = 0;
  #endMs = 0;
  #isStepping = false;

  /** Starts a run at the initial World, by default with checkpoints. */
  constructor(definition: SimulationDefinition<W>, { keepsCheckpoints = true }: RunOptions = {}) {
    this.#keepsCheckpoints = keepsCheckpoints;
    this.#definition = definition;
    this.#engine = this.#createEngine(definition.start());
    this.startMs = this.nowMs;
  }

  /** The current World. Change it only through `apply`. */
  get world(): Readonly<W> {
    return this.#engine.world;
  }

  get nowMs(): number {
    return this.#engine.world.kernel.nowMs;
  }

  /** The virtual time at which the run ends; later than `nowMs` after a rewind. */
  get endMs(): number {
    return Math.max(this.#endMs, this.nowMs);
  }

  get journal(): Journal {
    return { entries: this.#entries, endMs: this.endMs };
  }

  /** The number of journal entries applied to the current World. */
  get position(): number {
    return this.#applied;
  }

  /** Whether the run has been rewound to before the end of the journal. */
  get isInPast(): boolean {
    return this.#applied < this.#entries.length || this.nowMs < this.#endMs;
  }

  /**
   * Applies one input. After a rewind, this first discards the rest of the journal, except for `advance`, which
   * replays it.
   */
  apply(input: Input): void {
    if (input.kind === 'advance') {
      this.#advance(input.ms);
      return;
    }
    this.discardFuture();
    const entry = { atMs: this.nowMs, input };
    this.#atomically(() => this.#engine.apply(input));
    this.#entries.push(entry);
    this.#applied++;
    this.#endMs = this.nowMs;
    this.#keepCheckpointIfDue();
  }

  /** Parses an untrusted input, such as one from a link or a saved run. Never throws. */
  parseInput(kind: string, data: unknown): ParsedInput {
    return this.#engine.parseInput(kind, data);
  }

  /** Advances to the next timer, by at most `limitMs`. Returns the milliseconds advanced. */
  advanceToNextTimer(limitMs: number): number {
    const next = this.#engine.world.kernel.timers[0]?.atMs ?? Number.POSITIVE_INFINITY;
    const ms = Math.min(limitMs, Math.max(0, next - this.nowMs));
    this.#advance(ms);
    return ms;
  }

  /** Restores the World at `atMs`, including inputs at exactly that time. The journal is unchanged. */
  rewindToTime(atMs: number): void {
    const target = Math.min(Math.max(this.startMs, Math.round(atMs)), this.endMs);
    const count = this.#entries.findIndex((entry) => entry.atMs > target);
    this.#restore(count < 0 ? this.#entries.length : count, target);
  }

  /** Restores the World right after the first `count` inputs; 0 is the start. */
  rewindToPosition(count: number): void {
    const kept = Math.min(Math.max(0, count), this.#entries.length);
    this.#restore(kept, this.#entries[kept - 1]?.atMs ?? this.startMs);
  }

  /** Undoes the last input and removes it from the journal. Returns false if there is none. */
  undo(): boolean {
    const last = this.#entries[this.#applied - 1];
    if (!last) return false;
    this.truncate(this.#applied - 1, last.atMs);
    return true;
  }

  /**
   * Ends the run after `count` inputs, at `atMs`. Starts from a checkpoint, so it also recovers from a handler that
   * threw.
   */
  truncate(count: number, atMs: number): void {
    this.truncateToCheckpoint(count, atMs);
    this.#restore(count, atMs);
  }

  /** Like `truncate`, but stays at the last checkpoint. The caller replays the rest, which can take long. */
  truncateToCheckpoint(count: number, atMs: number): void {
    this.#leaveResumedPart(count, atMs);
    this.#entries = this.#entries.slice(0, count);
    this.#endMs = atMs;
    this.#dropCheckpointsAfter(count, atMs);
    this.#loadCheckpoint(this.#checkpoints.at(-1));
  }

  /** A copy of the World that another run can start from; undefined while something runs that cannot be resumed. */
  snapshot(): W | undefined {
    return this.#engine.isRestorable() ? this.#definition.clone(this.#engine.world) : undefined;
  }

  /** An independent run with the same past up to now. */
  fork(): Simulation<W> {
    const copy = new Simulation(this.#definition, { keepsCheckpoints: this.#keepsCheckpoints });
    copy.replay({ entries: this.#entries.slice(0, this.#applied), endMs: this.nowMs });
    return copy;
  }

  /** Replays a journal from the initial state, discarding this run's history. */
  replay(journal: Journal): void {
    this.load(journal);
    this.#restore(this.#entries.length, journal.endMs);
  }

  /** Resets to the initial state and loads a journal without replaying it. */
  load(journal: Journal): void {
    this.#entries = [...journal.entries];
    this.#endMs = journal.endMs;
    this.#checkpoints = [];
    this.#loadCheckpoint(undefined);
  }

  /**
   * Like `replay`, for entries whose resulting World is known. They are replayed only when the run goes back before
   * that World. `beforeReplay` is called first, and may throw NotLoaded, which leaves the run unchanged.
   */
  resume(entries: readonly JournalEntry[], world: W, beforeReplay: () => void): void {
    this.#entries = [...entries];
    this.#endMs = world.kernel.nowMs;
    this.#checkpoints = [{ world, nowMs: this.#endMs, entriesApplied: entries.length, beforeReplay }];
    this.#loadCheckpoint(this.#checkpoints[0]);
  }

  /**
   * Replays the next input if it is due, or else at most `limitMs` of the time before it.
   * After `NotLoaded` the World is that of the last checkpoint, and further steps go on from there.
   */
  replayStep(limitMs: number): void {
    const next = this.#entries[this.#applied];
    this.#isStepping = true;
    try {
      if (next && next.atMs <= this.nowMs) this.#replayEntry(next);
      else this.#runTo(Math.min(this.nowMs + limitMs, next?.atMs ?? this.#endMs));
    } finally {
      this.#isStepping = false;
    }
  }

  #createEngine(world: W): Engine<W> {
    return createEngine(
      world,
      this.#definition.subsystems.map((make) => make()),
    );
  }

  #advance(ms: number): void {
    if (!(ms >= 0)) throw new RangeError(`Time cannot advance by ${ms} ms.`);
    const target = this.nowMs + Math.round(ms);
    for (
      let next = this.#entries[this.#applied];
      next && next.atMs <= target;
      next = this.#entries[this.#applied]
    ) {
      this.#replayEntry(next);
    }
    this.#runTo(target);
    this.#endMs = Math.max(this.#endMs, this.nowMs);
  }

  #runTo(atMs: number): void {
    while (this.nowMs < atMs) {
      const pieceMs = this.#isCheckpointDue() ? CHECKPOINT_RETRY_MS : CHECKPOINT_EVERY_MS;
      this.#atomically(() => this.#engine.runUntil(Math.min(atMs, this.nowMs + pieceMs)));
      this.#keepCheckpointIfDue();
    }
  }

  /** Rolls the step back if it needs code that is not loaded, so that a download leaves no trace in the World. */
  #atomically(step: () => void): void {
    const { position, nowMs, endMs } = this;
    try {
      step();
    } catch (error) {
      if (error instanceof NotLoaded) {
        this.#endMs = endMs;
        this.#dropCheckpointsAfter(position, nowMs);
        this.#loadCheckpoint(this.#checkpoints.at(-1));
        if (!this.#isStepping) this.#restore(position, nowMs);
      }
      throw error;
    }
  }

  /** Discards the journal and checkpoints after the current position. */
  discardFuture(): void {
    if (!this.isInPast) return;
    this.#entries.length = this.#applied;
    this.#endMs = this.nowMs;
    this.#dropCheckpointsAfter(this.#applied, this.nowMs);
  }

  #dropCheckpointsAfter(count: number, atMs: number): void {
    this.#checkpoints = this.#checkpoints.filter((c) => c.nowMs <= atMs && c.entriesApplied <= count);
  }

  /**
   * Drops all checkpoints when rewinding to before the World passed to `resume`. Checkpoints can only be appended, so
   * the replay has to begin without any.
   */
  #leaveResumedPart(count: number, atMs: number): void {
    const [first] = this.#checkpoints;
    if (!first?.beforeReplay || (first.entriesApplied <= count && first.nowMs <= atMs)) return;
    first.beforeReplay();
    this.#checkpoints = [];
  }

  #restore(count: number, atMs: number): void {
    this.#leaveResumedPart(count, atMs);
    const from = this.#checkpoints.findLast((c) => c.entriesApplied <= count && c.nowMs <= atMs);
    const isOnTheWay = this.#applied <= count && this.nowMs <= atMs && (from?.nowMs ?? 0) <= this.nowMs;
    if (!isOnTheWay) this.#loadCheckpoint(from);
    for (const entry of this.#entries.slice(this.#applied, count)) {
      this.#replayEntry(entry);
    }
    this.#runTo(atMs);
  }

  /** Replaces the current World with a checkpoint's, or with the initial one. */
  #loadCheckpoint(from: Checkpoint<W> | undefined): void {
    this.#engine = this.#createEngine(from ? this.#definition.clone(from.world) : this.#definition.start());
    this.#applied = from?.entriesApplied ?? 0;
  }

  #replayEntry(entry: JournalEntry): void {
    this.#runTo(entry.atMs);
    this.#atomically(() => this.#engine.apply(entry.input));
    this.#applied++;
    this.#keepCheckpointIfDue();
  }

  /** Whether this moment is far enough from the previous checkpoint, or from the start, to take a new checkpoint. */
  #isFarFrom(last: Checkpoint<W> | undefined, nowMs: number, entriesApplied: number): boolean {
    const everyMs = Math.max(CHECKPOINT_EVERY_MS, (this.endMs - this.startMs) * CHECKPOINT_SHARE);
    const everyInputs = Math.max(CHECKPOINT_EVERY_INPUTS, this.#entries.length * CHECKPOINT_SHARE);
    return (
      nowMs - (last?.nowMs ?? this.startMs) >= everyMs ||
      entriesApplied - (last?.entriesApplied ?? 0) >= everyInputs
    );
  }

  #isCheckpointDue(): boolean {
    return this.#keepsCheckpoints && this.#isFarFrom(this.#checkpoints.at(-1), this.nowMs, this.#applied);
  }

  #keepCheckpointIfDue(): void {
    if (this.#isCheckpointDue() && this.#engine.isRestorable()) this.#keepCheckpoint();
  }

  #keepCheckpoint(): void {
    const world = this.#definition.clone(this.#engine.world);
    this.#checkpoints.push({ world, nowMs: this.nowMs, entriesApplied: this.#applied });
    if (this.#checkpoints.length <= CHECKPOINTS_MAX) return;
    const kept: Checkpoint<W>[] = [];
    for (const checkpoint of this.#checkpoints) {
      const { beforeReplay, nowMs, entriesApplied } = checkpoint;
      if (beforeReplay || this.#isFarFrom(kept.at(-1), nowMs, entriesApplied)) kept.push(checkpoint);
    }
    this.#checkpoints = kept;
  }
}
