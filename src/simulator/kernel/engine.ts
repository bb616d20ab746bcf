/** The discrete-event engine: dispatches inputs, timers and events to the subsystems. */
import { drawInt } from './random.ts';
import type {
  Context,
  EventMap,
  EventType,
  Input,
  InputKind,
  InputOf,
  KernelWorld,
  ParsedInput,
  SimEvent,
  Subsystem,
  Timer,
  TimerKind,
  TimerMap,
} from './types.ts';

/** More timers than this at one instant indicate handlers that trigger each other endlessly. */
const TIMERS_PER_INSTANT_MAX = 100_000;

/** Applies inputs and fires timers on one World. It looks handlers up by kind and tracks the current cause. */
export interface Engine<W extends KernelWorld> {
  readonly world: W;
  /** Applies one input, then fires every timer that is due now. */
  apply<K extends InputKind>(input: InputOf<K>): void;
  /** Fires all timers up to and including `atMs`, in order, and sets the time to `atMs`. */
  runUntil(atMs: number): void;
  /**
   * Advances to the next timer and fires all timers due at that time. Returns false if no timer is left or the next
   * one is later than `limitMs`.
   */
  step(limitMs: number): boolean;
  isRestorable(): boolean;
  /** Parses an untrusted input, such as one from a link or a saved run. Never throws. */
  parseInput(kind: string, data: unknown): ParsedInput;
}

/** Inserts by (atMs, id), so that timers of one instant fire in the order they were scheduled. */
function insertTimer(timers: Timer[], timer: Timer): void {
  let low = 0;
  let high = timers.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = timers[middle];
    if (other && (other.atMs < timer.atMs || (other.atMs === timer.atMs && other.id < timer.id))) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  timers.splice(low, 0, timer);
}

type Listener<W extends KernelWorld, K extends EventType> = (ctx: Context<W>, event: SimEvent<K>) => void;
type TimerHandler<W extends KernelWorld, K extends TimerKind> = (
  ctx: Context<W>,
  payload: TimerMap[K],
) => void;

/** An event or timer under construction, whose cause can still be set. */
interface Caused {
  cause?: number;
}

/** Creates an engine that runs these subsystems on a World. */
export function createEngine<W extends KernelWorld>(
  world: W,
  subsystems: readonly Subsystem<W>[],
): Engine<W> {
  const { kernel } = world;
  const keepsTopology: ReadonlySet<string> = new Set(
    subsystems.flatMap((subsystem) => subsystem.keepsTopology ?? []),
  );
  const listeners: { [K in EventType]?: readonly Listener<W, K>[] } = {};
  const timerHandlers: { [K in TimerKind]?: TimerHandler<W, K> } = {};
  let cause: number | undefined;
  let topologyToken: object | undefined;

  const context: Context<W> = {
    world,
    get nowMs() {
      return kernel.nowMs;
    },
    get topologyToken() {
      return topologyToken;
    },
    emit<K extends EventType>(type: K, data: EventMap[K], host?: string) {
      const seq = kernel.nextEventSeq++;
      const atMs = kernel.nowMs;
      const event: SimEvent<K> & Caused =
        host === undefined ? { seq, atMs, type, data } : { seq, atMs, type, host, data };
      if (cause !== undefined) event.cause = cause;
      world.events.push(event);
      if (!keepsTopology.has(type)) topologyToken = undefined;
      notify(event);
      return seq;
    },
    because,
    schedule<K extends TimerKind>(delayMs: number, kind: K, payload: TimerMap[K]) {
      if (!(delayMs >= 0))
        throw new RangeError(`Timer '${kind}' was scheduled ${delayMs} ms ahead: not a delay.`);
      const id = kernel.nextTimerId++;
      const atMs = kernel.nowMs + Math.round(delayMs);
      const timer: Timer<K> & Caused = { id, atMs, kind, payload };
      if (cause !== undefined) timer.cause = cause;
      insertTimer(kernel.timers, timer);
      return id;
    },
    cancel(timerId) {
      if (timerId === undefined) return;
      const index = kernel.timers.findIndex((timer) => timer.id === timerId);
      if (index >= 0) kernel.timers.splice(index, 1);
    },
    randomInt(stream, min, max) {
      return drawInt(kernel, stream, min, max);
    },
  };

  function because<T>(seq: number | undefined, act: () => T): T {
    const before = cause;
    cause = seq;
    try {
      return act();
    } finally {
      cause = before;
    }
  }

  /** The listeners for an event type, in subsystem order. */
  function listenersOf<K extends EventType>(type: K): readonly Listener<W, K>[] {
    const known: readonly Listener<W, K>[] | undefined = listeners[type];
    if (known !== undefined) return known;
    const found = subsystems.flatMap((subsystem): Listener<W, K>[] => {
      const own: Listener<W, K> | undefined = subsystem.listeners?.[type];
      return [...(own ? [own] : []), ...(subsystem.onEvent ? [subsystem.onEvent] : [])];
    });
    Object.assign(listeners, { [type]: found });
    return found;
  }

  function notify<K extends EventType>(event: SimEvent<K>): void {
    const listening = listenersOf(event.type);
    if (listening.length === 0) return;
    const before = cause;
    cause = event.seq;
    try {
      for (const listen of listening) listen(context, event);
    } finally {
      cause = before;
    }
  }

  /** The timer's handler, from the first subsystem that has one. */
  function timerHandlerOf<K extends TimerKind>(kind: K): TimerHandler<W, K> {
    const known: TimerHandler<W, K> | undefined = timerHandlers[kind];
    if (known !== undefined) return known;
    for (const subsystem of subsystems) {
      const handler: TimerHandler<W, K> | undefined = subsystem.timers?.[kind];
      if (handler === undefined) continue;
      Object.assign(timerHandlers, { [kind]: handler });
      return handler;
    }
    throw new Error(`No subsystem has a rule for the timer '${kind}'.`);
  }

  function fire<K extends TimerKind>({ kind, payload, cause: seq }: Timer<K>): void {
    const handler = timerHandlerOf(kind);
    topologyToken = keepsTopology.has(kind) ? (topologyToken ?? {}) : undefined;
    const before = cause;
    cause = seq;
    try {
      handler(context, payload);
    } finally {
      cause = before;
    }
  }

  function fireInstant(atMs: number): void {
    kernel.nowMs = atMs;
    for (let fired = 0; kernel.timers[0]?.atMs === atMs; fired++) {
      const timer = kernel.timers.shift();
      if (timer === undefined) return;
      if (fired >= TIMERS_PER_INSTANT_MAX) {
        throw new Error(
          `More than ${TIMERS_PER_INSTANT_MAX} timers at ${atMs} ms, the last one '${timer.kind}'.`,
        );
      }
      fire(timer);
    }
  }

  function step(limitMs: number): boolean {
    const next = kernel.timers[0];
    if (next === undefined || next.atMs > limitMs) return false;
    fireInstant(next.atMs);
    return true;
  }

  function inputHandlerOf<K extends InputKind>(kind: K) {
    for (const subsystem of subsystems) {
      const handler = subsystem.inputs?.[kind];
      if (handler) return handler;
    }
    return undefined;
  }

  function isInputKind(kind: string): kind is InputKind {
    return subsystems.some((subsystem) => Object.hasOwn(subsystem.inputs ?? {}, kind));
  }

  function isInput(value: { readonly kind: string }): value is Input {
    return isInputKind(value.kind) && inputHandlerOf(value.kind)?.schema.safeParse(value).success === true;
  }

  function parse(kind: InputKind, data: unknown): ParsedInput {
    const result = inputHandlerOf(kind)?.schema.safeParse(data);
    if (!result?.success) {
      const problems = result?.error.issues.map((issue) => issue.message) ?? [];
      return { ok: false, reason: `${kind}: ${problems.join('; ')}` };
    }
    const input: { readonly kind: string } = { kind, ...result.data };
    return isInput(input) ? { ok: true, input } : { ok: false, reason: `${kind}: not an input` };
  }

  for (const subsystem of subsystems) subsystem.resume?.(context);

  return {
    world,
    apply<K extends InputKind>(input: InputOf<K>) {
      const handler = inputHandlerOf<K>(input.kind);
      if (!handler) throw new Error(`No subsystem handles the input '${input.kind}'.`);
      topologyToken = undefined;
      because(undefined, () => handler.apply(context, input));
      fireInstant(kernel.nowMs);
    },
    runUntil(atMs) {
      while (step(atMs));
      if (atMs > kernel.nowMs) kernel.nowMs = atMs;
    },
    step,
    isRestorable: () => subsystems.every((subsystem) => subsystem.isRestorable?.() ?? true),
    parseInput(kind, data) {
      return isInputKind(kind) ? parse(kind, data) : { ok: false, reason: `unknown input '${kind}'` };
    },
  };
}

/** The kernel's initial state, without timers or events. */
export function emptyKernelWorld(seed: number, startEpochMs: number): KernelWorld {
  return {
    kernel: { nowMs: 0, startEpochMs, seed, nextTimerId: 1, nextEventSeq: 1, timers: [], streams: {} },
    events: [],
  };
}
