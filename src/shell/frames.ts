/**
 * The serialisable call stack of a running command. A JavaScript generator cannot be copied, so each function that
 * may wait saves its state in a frame of plain data, from the command line down to the program. Restarted with the
 * frames of a copied World, the functions reach the same wait without repeating side effects.
 */

/** Frame data by kind. Modules add their own kinds by declaration merging. */
export interface FrameMap {
  /**
   * Marks a pipeline in which a stage ended with an exception instead of an exit code. Exceptions are not saved in
   * frames, so the waiting pipeline cannot be resumed.
   */
  fault: Record<never, never>;
}

export type FrameKind = keyof FrameMap & string;
type FrameTable = { readonly [K in FrameKind]: { readonly kind: K; inner?: Frame } & FrameMap[K] };
export type FrameOf<K extends FrameKind> = FrameTable[K];
export type Frame = FrameTable[FrameKind];

/** An object that can hold a child frame. */
export interface FrameSlot {
  inner?: Frame;
}

/** The parent frame of a call, and whether the scheduler is resuming saved commands. */
export interface Caller {
  readonly frame: FrameSlot;
  readonly runtime: { readonly scheduler: { readonly isResuming: boolean } };
}

function isOfKind<K extends FrameKind>(frame: Frame | undefined, kind: K): frame is FrameOf<K> {
  return frame?.kind === kind;
}

/** Attaches a new frame to the caller's. Throws while resuming, when a saved frame should exist. */
export function beginFrame<K extends FrameKind>(caller: Caller, frame: FrameOf<K> & Frame): FrameOf<K> {
  if (caller.runtime.scheduler.isResuming) throw new Error(`Nothing was kept of '${frame.kind}'.`);
  caller.frame.inner = frame;
  return frame;
}

/** Returns this call's saved frame while resuming; undefined on the first call. */
export function restoredFrame<K extends FrameKind>(caller: Caller, kind: K): FrameOf<K> | undefined {
  const saved = caller.runtime.scheduler.isResuming ? caller.frame.inner : undefined;
  return isOfKind(saved, kind) ? saved : undefined;
}

/** Returns this call's saved frame, or creates one. */
export function enterFrame<K extends FrameKind>(
  caller: Caller,
  kind: K,
  make: () => FrameOf<K> & Frame,
): FrameOf<K> {
  return restoredFrame(caller, kind) ?? beginFrame<K>(caller, make());
}

/**
 * Creates a frame slot that is not part of the saved call stack, for callers with unsaved state. Calls below it
 * cannot be resumed.
 */
export function createDetachedSlot(): FrameSlot {
  return {};
}

/** Marks a wait as resumable from this frame, and drops the frame's child. */
export function waitIn<W extends object>(frame: FrameSlot, wait: W): W & { readonly from: FrameSlot } {
  delete frame.inner;
  return { ...wait, from: frame };
}

/** All frames of a chain, the outermost first. */
export function* framesOf(root: Frame | null): Generator<Frame> {
  for (let frame = root ?? undefined; frame; frame = frame.inner) yield frame;
}

/** Returns the innermost frame of a call stack. A wait can be resumed only if it was yielded from this frame. */
export function lastFrame(root: FrameSlot): FrameSlot {
  let last = root;
  while (last.inner) last = last.inner;
  return last;
}
