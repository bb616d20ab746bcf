/**
 * A coroutine runs one command or pipeline stage. This module creates coroutines and converts them to and from plain
 * data.
 */
import { type Frame, type FrameSlot, lastFrame } from '../frames.ts';
import { immediate } from '../immediate.ts';
import type { Resume, Run, StrandState, Wait } from '../types.ts';

export interface Strand {
  readonly id: number;
  readonly session: string;
  run: Run;
  /** The ids of its ancestor coroutines, parent first. */
  readonly ancestors: readonly number[];
  /** The `seq` of its command line's event, which is the cause of everything it does. */
  readonly cause: number | undefined;
  isForeground: boolean;
  isStopped: boolean;
  /** The remote hosts it is logged in to. Losing one ends the commands running there. */
  readonly remotes: string[];
  wait: Wait | undefined;
  /** The frame that its last wait came from. */
  from: FrameSlot | undefined;
  /** Its root frame; undefined if it was started by something that cannot be resumed. */
  readonly root: Frame | undefined;
  /** The slot that holds its frames when it is not resumable. */
  readonly detached?: FrameSlot;
  /** The task whose worker dies with it. Not kept in the World: a command with a task cannot be resumed. */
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
  /** Set when it has ended. */
  exitCode: number | undefined;
  fault: Error | undefined;
}

/** Options for starting a coroutine. */
export interface Start {
  readonly session: string;
  readonly run: Run;
  readonly root: Frame | undefined;
  readonly detached?: FrameSlot;
  /** Defaults to the parent's value. */
  readonly isForeground?: boolean;
  /** Defaults to the parent's value. */
  readonly cause?: number;
}

/** Creates a coroutine that has not run yet. */
export function newStrand(id: number, nowMs: number, start: Start, parent: Strand | undefined): Strand {
  return {
    id,
    session: start.session,
    run: start.run,
    root: start.root,
    ...(start.detached ? { detached: start.detached } : {}),
    ancestors: parent ? [parent.id, ...parent.ancestors] : [],
    cause: start.cause ?? parent?.cause,
    isForeground: start.isForeground ?? parent?.isForeground ?? true,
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

/** Whether it can be resumed in a copy of the World, which requires all its state to be in its frames. */
export function isResumable({ root, from }: Strand): boolean {
  return root !== undefined && from === lastFrame(root);
}

/** Converts a suspended coroutine to plain data for the World. */
export function strandState(strand: Strand): StrandState {
  return {
    id: strand.id,
    session: strand.session,
    ancestors: strand.ancestors,
    cause: strand.cause ?? null,
    isForeground: strand.isForeground,
    isStopped: strand.isStopped,
    isPaused: strand.isPaused,
    remotes: [...strand.remotes],
    timer: strand.timer ?? null,
    isWaiting: strand.wait !== undefined,
    resume: strand.resume ?? null,
    steps: strand.steps,
    stepsAtMs: strand.stepsAtMs,
    exhaustions: strand.exhaustions,
    root: strand.root ?? null,
    ...(strand.detached?.inner ? { unkept: strand.detached.inner } : {}),
  };
}

/** Restores a coroutine from plain data. Its generator still has to be restarted. */
export function strandOf(state: StrandState): Strand {
  return {
    ...state,
    run: immediate(() => 0),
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
export function endedStrand(id: number, session: string, exitCode: number): Strand {
  const start = { session, run: immediate(() => 0), root: undefined, isForeground: false };
  return { ...newStrand(id, 0, start, undefined), exitCode };
}
