/**
 * Core types of the simulator: the World (all simulated state, as plain data), timers, events, inputs and subsystems.
 */
import type { ZodMiniType } from 'zod/mini';

/** Anything that survives `JSON.parse(JSON.stringify(x))` unchanged. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/**
 * The payload of each timer kind. A subsystem adds its kinds by declaration merging:
 * `declare module './types.ts' { interface TimerMap { 'quorum.token-lost': { host: string } } }`.
 */
export interface TimerMap {}

/** The data of each event type. Subsystems extend it by declaration merging. */
export interface EventMap {}

/** The data of each input kind. Subsystems extend it by declaration merging. */
export interface InputMap {
  /**
   * Lets `ms` milliseconds of virtual time pass. Handled by the simulation itself and never recorded in the journal.
   */
  advance: { ms: number };
}

export type TimerKind = keyof TimerMap & string;
export type EventType = keyof EventMap & string;
export type InputKind = keyof InputMap & string;

/** A timer, as plain data: at virtual time `atMs`, the handler registered for `kind` is called with `payload`. */
export interface Timer<K extends TimerKind = TimerKind> {
  readonly id: number;
  readonly atMs: number;
  readonly kind: K;
  readonly payload: TimerMap[K];
  /** `seq` of the event that scheduled it; undefined when an input did. */
  readonly cause?: number;
}

/** An event and its cause. The log, the timeline and the explanations are built from events. */
export interface SimEvent<K extends EventType = EventType> {
  readonly seq: number;
  readonly atMs: number;
  readonly type: K;
  /** The host it happened on, where there is one. */
  readonly host?: string;
  readonly data: EventMap[K];
  /** `seq` of the event that caused this one; undefined if an input caused it directly. */
  readonly cause?: number;
}

type InputTable = { readonly [K in InputKind]: { readonly kind: K } & InputMap[K] };
export type InputOf<K extends InputKind> = InputTable[K];
/** An external action on the World. The journal is a list of these. */
export type Input = InputOf<InputKind>;
/** A validated input, or the reason why it is invalid. */
export type ParsedInput =
  { readonly ok: true; readonly input: Input } | { readonly ok: false; readonly reason: string };

export interface KernelState {
  /** Virtual milliseconds since the scenario began. */
  nowMs: number;
  /** The wall-clock time at `nowMs` 0, in milliseconds since 1970 (UTC). */
  startEpochMs: number;
  seed: number;
  nextTimerId: number;
  nextEventSeq: number;
  /** Ordered by `atMs`, then `id`. */
  timers: Timer[];
  /** State of each named random stream (see random.ts). */
  streams: Record<string, readonly number[]>;
}

/** The kernel's part of the World. Each subsystem adds its own: `interface XWorld extends YWorld { x: XState }`. */
export interface KernelWorld {
  kernel: KernelState;
  /** Append-only; the entries are never changed, so snapshots share them. */
  events: SimEvent[];
  /** `seq` of the first event after the setup; absent when there was no setup. */
  firstRunSeq?: number;
  /** When the setup ended; absent when there was none. */
  firstRunAtMs?: number;
}

/** The API available to handlers. It is the first argument of every operation that changes the World. */
export interface Context<W extends KernelWorld> {
  readonly world: W;
  /** Virtual milliseconds since the scenario began. */
  readonly nowMs: number;
  /**
   * A cache token that stays the same object while the topology (hosts, networks, units, memberships) cannot have
   * changed. Undefined while a timer or event that is not listed in `keepsTopology` is being handled. See
   * `cacheByTopology`.
   */
  readonly topologyToken?: object | undefined;
  /** Records an event, calls its listeners synchronously and returns its `seq`. */
  emit<K extends EventType>(type: K, data: EventMap[K], host?: string): number;
  /**
   * Runs `act` with event `seq` as the cause of everything it emits or schedules. For handlers that poll and discover
   * the consequences of an earlier event.
   */
  because<T>(seq: number | undefined, act: () => T): T;
  /**
   * Schedules the handler for `kind` and returns the timer's id. A delay of 0 fires after the current handler, at the
   * same time.
   */
  schedule<K extends TimerKind>(delayMs: number, kind: K, payload: TimerMap[K]): number;
  /** Cancels a timer. Unknown or already fired ids are ignored. */
  cancel(timerId: number | undefined): void;
  /** Returns an integer in [min, max] from the named random stream. Streams are independent of each other. */
  randomInt(stream: string, min: number, max: number): number;
}

/** Validates and applies one kind of input. */
export interface InputHandler<W extends KernelWorld, K extends InputKind> {
  /** Validates untrusted data, such as that from a link or a saved run. */
  readonly schema: ZodMiniType<InputMap[K]>;
  readonly apply: (ctx: Context<W>, input: InputOf<K>) => void;
}

/** One part of the simulator, such as ZFS or HA: its timer handlers, event listeners and input handlers. */
export interface Subsystem<W extends KernelWorld> {
  readonly name: string;
  readonly timers?: { readonly [K in TimerKind]?: (ctx: Context<W>, payload: TimerMap[K]) => void };
  /** Frequent timers and events that do not change the topology, and so keep `Context.topologyToken` valid. */
  readonly keepsTopology?: readonly (TimerKind | EventType)[];
  readonly listeners?: { readonly [K in EventType]?: (ctx: Context<W>, event: SimEvent<K>) => void };
  /** Called for every event, after the listeners for its type. May schedule timers, but must not emit. */
  readonly onEvent?: (ctx: Context<W>, event: SimEvent) => void;
  readonly inputs?: { readonly [K in InputKind]?: InputHandler<W, K> };
  /**
   * Whether the subsystem could be resumed from a copy of the World. It cannot while it has work in progress that is
   * stored outside the World, and no checkpoint is taken then.
   */
  readonly isRestorable?: () => boolean;
  /** Called once when an engine starts on a World, to rebuild the state held outside it. Must not change the World. */
  readonly resume?: (ctx: Context<W>) => void;
}

/** Subsystems are created afresh for each run, so that state outside the World never leaks into another run. */
export type SubsystemFactory<W extends KernelWorld> = () => Subsystem<W>;
