import { createEngine, type Engine } from './engine.ts';
import { NotLoaded } from './not-loaded.ts';
import type { Input, KernelWorld, ParsedInput, RoomFactory } from './types.ts';

/** How often a copy of the World is kept: after this much virtual time, or this many inputs. */
const CHECKPOINT_EVERY_MS = 30_000;
const CHECKPOINT_EVERY_INPUTS = 16;
/** When none could be kept, it is tried again after this much virtual time. */
const CHECKPOINT_RETRY_MS = 250;
/** A long run spaces its checkpoints by this share of its length, which keeps their number bounded. */
const CHECKPOINT_SHARE = 1 / 24;
const CHECKPOINTS_MAX = 64;

/** What a run starts from. `start` must give an equal World at each call. */
export interface Definition<W extends KernelWorld> {
  readonly start: () => W;
  /** Does the work of the first `start` in advance, and yields its progress wherever it may be paused. */
  readonly prepare?: () => Generator<number, void, void>;
  readonly rooms: readonly RoomFactory<W>[];
  /** A copy that shares nothing that can change (see `cloneWorld`). */
  readonly clone: (world: W) => W;
}

/** One input and the virtual millisecond at which it came. */
export interface JournalEntry {
  readonly atMs: number;
  readonly input: Input;
}

/** Everything that happened from outside, and how far time went: start + this = the same World. */
export interface Journal {
  readonly entries: readonly JournalEntry[];
  readonly endMs: number;
}

interface Checkpoint<W> {
  readonly world: W;
  readonly nowMs: number;
  readonly entriesApplied: number;
  /** Set if the World was computed elsewhere. See `resume`. */
  readonly beforeReplay?: () => void;
}

/**
 * A copy of plain data, in which what is one object in several places is one again: rules may compare by identity. Texts
 * are shared, since they cannot change: a long one costs a checkpoint nothing. `made`: what was copied already.
 */
function copyOf<T>(value: T, made: Map<object, unknown>): T;
function copyOf(value: unknown, made: Map<object, unknown>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = made.get(value);
  if (known !== undefined) return known;
  const copy: unknown[] | Record<string, unknown> = Array.isArray(value) ? [...value] : { ...value };
  made.set(value, copy);
  if (Array.isArray(copy)) for (let at = 0; at < copy.length; at++) copy[at] = copyOf(copy[at], made);
  else for (const key of Object.keys(copy)) copy[key] = copyOf(copy[key], made);
  return copy;
}

/**
 * A copy of a World. Arrays named in `appendOnly` are long lists of unchangeable entries: the copy has its own
 * list of the same entries. Everything else is copied deeply.
 */
export function cloneWorld<W extends KernelWorld>(world: W, appendOnly: readonly (keyof W)[]): W {
  const shared: Partial<W> = {};
  for (const key of appendOnly) {
    const value = world[key];
    shared[key] = value;
  }
  const rest = { ...world };
  for (const key of appendOnly) delete rest[key];
  const copy = copyOf(rest, new Map());
  for (const key of appendOnly) {
    const list = shared[key];
    if (list !== undefined) Object.assign(copy, { [key]: Array.isArray(list) ? list.slice() : list });
  }
  return copy;
}

/** One run: the World, its journal, and the way back. `apply` is the only door. */
export class Simulation<W extends KernelWorld> {
  /** Virtual time of the first World. Nothing before it can be reached. */
  readonly startMs: number;
  readonly #definition: Definition<W>;
  readonly #keepsCheckpoints: boolean;
  #engine: Engine<W>;
  #entries: JournalEntry[] = [];
  #checkpoints: Checkpoint<W>[] = [];
  /** How many entries of the journal the World in hand has seen; fewer than all after a rewind. */
  #applied = 0;
  #endMs = 0;
  #isStepping = false;

  /** A run that is never rewound is faster without checkpoints. */
  constructor(definition: Definition<W>, { keepsCheckpoints = true } = {}) {
    this.#keepsCheckpoints = keepsCheckpoints;
    this.#definition = definition;
    this.#engine = this.#enliven(definition.start());
    this.startMs = this.nowMs;
  }

  /** The World now. Read it; change it through `apply` alone. */
  get world(): Readonly<W> {
    return this.#engine.world;
  }

  get nowMs(): number {
    return this.#engine.world.kernel.nowMs;
  }

  /** Virtual time of the last moment known: later than `nowMs` after a rewind. */
  get endMs(): number {
    return Math.max(this.#endMs, this.nowMs);
  }

  get journal(): Journal {
    return { entries: this.#entries, endMs: this.endMs };
  }

  /** How many inputs of the journal the World in hand has seen. */
  get position(): number {
    return this.#applied;
  }

  /** Does the World in hand lie before the end of the journal? */
  get isInPast(): boolean {
    return this.#applied < this.#entries.length || this.nowMs < this.#endMs;
  }

  /**
   * Carries out one input. In the past this cuts off the future first: what was rewound is then gone. Letting time
   * pass in the past plays the journal again instead.
   */
  apply(input: Input): void {
    if (input.kind === 'advance') {
      this.#advance(input.ms);
      return;
    }
    this.forgetFuture();
    const entry = { atMs: this.nowMs, input };
    this.#atomically(() => this.#engine.apply(input));
    this.#entries.push(entry);
    this.#applied++;
    this.#endMs = this.nowMs;
    this.#keepCheckpointIfDue();
  }

  /** Reads an input that comes from outside (a link, a saved run): never throws. */
  parseInput(kind: string, data: unknown): ParsedInput {
    return this.#engine.parseInput(kind, data);
  }

  /** Lets time run to the next instant at which a timer fires, at most `limitMs` ahead. Gives the milliseconds run. */
  advanceToNextTimer(limitMs: number): number {
    const next = this.#engine.world.kernel.timers[0]?.atMs ?? Number.POSITIVE_INFINITY;
    const ms = Math.min(limitMs, Math.max(0, next - this.nowMs));
    this.#advance(ms);
    return ms;
  }

  /** Shows the World as it was at `atMs`: inputs up to and at that time included. The journal stays whole. */
  rewindToTime(atMs: number): void {
    const target = Math.min(Math.max(this.startMs, Math.round(atMs)), this.endMs);
    const count = this.#entries.findIndex((entry) => entry.atMs > target);
    this.#restore(count < 0 ? this.#entries.length : count, target);
  }

  /** Shows the World right after the first `count` inputs. 0 = the start. */
  rewindToPosition(count: number): void {
    const kept = Math.min(Math.max(0, count), this.#entries.length);
    this.#restore(kept, this.#entries[kept - 1]?.atMs ?? this.startMs);
  }

  /** Takes back the last input: the World just before it, the journal without it. False when there is none. */
  undo(): boolean {
    const last = this.#entries[this.#applied - 1];
    if (!last) return false;
    this.truncate(this.#applied - 1, last.atMs);
    return true;
  }

  /** Ends the run after `count` inputs, at `atMs`. Starts from a checkpoint, so it also recovers from a rule that threw. */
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
    this.#wakeCheckpoint(this.#checkpoints.at(-1));
  }

  /** A copy of the World that another run can start from; undefined while something runs that cannot be resumed. */
  snapshot(): W | undefined {
    return this.#engine.isRestorable() ? this.#definition.clone(this.#engine.world) : undefined;
  }

  /** An independent run with the same past up to now. */
  fork(): Simulation<W> {
    const copy = new Simulation(this.#definition);
    copy.replay({ entries: this.#entries.slice(0, this.#applied), endMs: this.nowMs });
    return copy;
  }

  /** Plays a journal from the start of this run's definition. Whatever this run did before is forgotten. */
  replay(journal: Journal): void {
    this.load(journal);
    this.#restore(this.#entries.length, journal.endMs);
  }

  /** Goes back to the start, with this journal as the future. */
  load(journal: Journal): void {
    this.#entries = [...journal.entries];
    this.#endMs = journal.endMs;
    this.#checkpoints = [];
    this.#wakeCheckpoint(undefined);
  }

  /**
   * Like `replay`, for entries whose resulting World is known. They are replayed only when the run goes back before
   * that World. `beforeReplay` is called first, and may throw NotLoaded, which leaves the run unchanged.
   */
  resume(entries: readonly JournalEntry[], world: W, beforeReplay: () => void): void {
    this.#entries = [...entries];
    this.#endMs = world.kernel.nowMs;
    this.#checkpoints = [{ world, nowMs: this.#endMs, entriesApplied: entries.length, beforeReplay }];
    this.#wakeCheckpoint(this.#checkpoints[0]);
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

  #enliven(world: W): Engine<W> {
    return createEngine(
      world,
      this.#definition.rooms.map((make) => make()),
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
        this.#wakeCheckpoint(this.#checkpoints.at(-1));
        if (!this.#isStepping) this.#restore(position, nowMs);
      }
      throw error;
    }
  }

  /** Ends the run at the World in hand. */
  forgetFuture(): void {
    if (!this.isInPast) return;
    this.#entries.length = this.#applied;
    this.#endMs = this.nowMs;
    this.#dropCheckpointsAfter(this.#applied, this.nowMs);
  }

  #dropCheckpointsAfter(count: number, atMs: number): void {
    this.#checkpoints = this.#checkpoints.filter((c) => c.nowMs <= atMs && c.entriesApplied <= count);
  }

  /** Checkpoints are only appended, so a replay of the time before a resumed World has to begin without any. */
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
    if (!isOnTheWay) this.#wakeCheckpoint(from);
    for (const entry of this.#entries.slice(this.#applied, count)) {
      this.#replayEntry(entry);
    }
    this.#runTo(atMs);
  }

  /** The World in hand becomes that of a checkpoint, or that of the start. */
  #wakeCheckpoint(from: Checkpoint<W> | undefined): void {
    this.#engine = this.#enliven(from ? this.#definition.clone(from.world) : this.#definition.start());
    this.#applied = from?.entriesApplied ?? 0;
  }

  #replayEntry(entry: JournalEntry): void {
    this.#runTo(entry.atMs);
    this.#atomically(() => this.#engine.apply(entry.input));
    this.#applied++;
    this.#keepCheckpointIfDue();
  }

  /** Is this moment far enough from the previous checkpoint, or from the start, to get its own? */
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
