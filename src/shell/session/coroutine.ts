/**
 * A coroutine runs one command or pipeline stage. This module creates coroutines and converts them to and from plain
 * data.
 */
import { type Frame, type FrameSlot, lastFrame } from '../frames.ts';
import { syncProgram } from '../sync-program.ts';
import type { CoroutineState, ProgramRun, Resume, Wait } from '../types.ts';

export interface Coroutine {
  readonly id: number;
  readonly session: string;
  run: ProgramRun;
  /** The ids of its ancestor coroutines, parent first. */
  readonly ancestors: readonly number[];
  /** The `seq` of its command line's event, which is the cause of everything it does. */
  readonly cause: number | undefined;
  isForeground: boolean;
  isStopped: boolean;
  /** The remote hosts it is logged in to. Losing one ends the commands running there. */
  readonly remotes: string[];
  wait: Wait | undefined;
  /** The frame in which the coroutine last waited. */
  from: FrameSlot | undefined;
  /** Its root frame; undefined if it was started by something that cannot be resumed. */
  readonly root: Frame | undefined;
  /** The slot that holds its frames when it is not resumable. */
  readonly detached?: FrameSlot;
  /**
   * The Proxmox VE task whose worker process this coroutine represents. Not stored in the World, because a command
   * with a task cannot be resumed.
   */
  task?: { readonly host: string; readonly upid: string };
  resume: Resume;
  /** An error to throw into it at its next step. */
  signal: Error | undefined;
  timer: number | undefined;
  isPaused: boolean;
  steps: number;
  stepsAtMs: number;
  /** The number of consecutive times it has used up its step budget. */
  exhaustions: number;
  /** The exit code; undefined until the coroutine has ended. */
  exitCode: number | undefined;
  fault: Error | undefined;
}

/** Options for starting a coroutine. */
export interface CoroutineOptions {
  readonly session: string;
  readonly run: ProgramRun;
  readonly root: Frame | undefined;
  readonly detached?: FrameSlot;
  /** Whether it runs in the terminal's foreground. Defaults to the parent coroutine's value. */
  readonly isForeground?: boolean;
  /** The `seq` of the event that started its command line. Defaults to the parent coroutine's value. */
  readonly cause?: number;
}

/** Creates a coroutine that has not run yet. */
export function newCoroutine(
  id: number,
  nowMs: number,
  options: CoroutineOptions,
  parent: Coroutine | undefined,
): Coroutine {
  return {
    id,
    session: options.session,
    run: options.run,
    root: options.root,
    ...(options.detached ? { detached: options.detached } : {}),
    ancestors: parent ? [parent.id, ...parent.ancestors] : [],
    cause: options.cause ?? parent?.cause,
    isForeground: options.isForeground ?? parent?.isForeground ?? true,
    isStopped: false,
    remotes: [...(parent?.remotes ?? [])],
    wait: undefined,
    from: undefined,
    resume: undefined,
    signal: undefined,
    timer: undefined,
    isPaused: false,
    steps: 0,
    stepsAtMs: nowMs,
    exhaustions: 0,
    exitCode: undefined,
    fault: undefined,
  };
}

/** Whether a coroutine can be resumed in a copy of the World, which requires all its state to be in its frames. */
export function isResumable({ root, from }: Coroutine): boolean {
  return root !== undefined && from === lastFrame(root);
}

/** Converts a suspended coroutine to plain data for the World. */
export function coroutineState(coroutine: Coroutine): CoroutineState {
  return {
    id: coroutine.id,
    session: coroutine.session,
    ancestors: coroutine.ancestors,
    cause: coroutine.cause ?? null,
    isForeground: coroutine.isForeground,
    isStopped: coroutine.isStopped,
    isPaused: coroutine.isPaused,
    remotes: [...coroutine.remotes],
    timer: coroutine.timer ?? null,
    isWaiting: coroutine.wait !== undefined,
    resume: coroutine.resume ?? null,
    steps: coroutine.steps,
    stepsAtMs: coroutine.stepsAtMs,
    exhaustions: coroutine.exhaustions,
    root: coroutine.root ?? null,
    ...(coroutine.detached?.inner ? { unkept: coroutine.detached.inner } : {}),
  };
}

/** Restores a coroutine from plain data. Its generator still has to be restarted. */
export function restoreCoroutine(state: CoroutineState): Coroutine {
  return {
    ...state,
    run: syncProgram(() => 0),
    remotes: [...state.remotes],
    cause: state.cause ?? undefined,
    root: state.root ?? undefined,
    wait: undefined,
    from: undefined,
    resume: state.resume ?? undefined,
    timer: state.timer ?? undefined,
    signal: undefined,
    exitCode: undefined,
    fault: undefined,
  };
}

/** Creates a placeholder for a finished coroutine, of which only the exit code is known. */
export function endedCoroutine(id: number, session: string, exitCode: number): Coroutine {
  const options = { session, run: syncProgram(() => 0), root: undefined, isForeground: false };
  return { ...newCoroutine(id, 0, options, undefined), exitCode };
}
