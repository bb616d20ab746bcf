/** The time that `zfs send` and `zfs receive` take, and the locks that they hold meanwhile. */

import { byteLength, sliceContent } from '#simulator/os/files/content.ts';
import { addLocks, holdsLock, releaseLocks } from '#simulator/os/locks.ts';
import { allocatePid } from '#simulator/os/units.ts';
import { SSH_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import { nextTick, type StreamTransfer, sendProgressLine, sentBytes } from '#simulator/storage/transfer.ts';
import { sendHoldTag } from '#simulator/zfs/dataset/in-transfer.ts';
import { progressHeading } from '#simulator/zfs/texts/send.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import type { ProgramRun } from '../../types.ts';
import type { Invocation } from '../openzfs/invocation.ts';

/** The process of a long transfer and its locks. It has been killed when it no longer holds them. */
export interface TransferProcess {
  readonly pid: number;
  readonly locks: readonly string[];
}

/** A piece of the output of `zfs send`. `snapshot` is set if its progress is shown. */
export interface StreamPart {
  readonly content: string;
  readonly snapshot?: string;
}

/** Everything that a `zfs send` is going to write. */
export interface Outgoing {
  readonly parts: readonly StreamPart[];
  /** The names of the locks on what is sent. */
  readonly locks: readonly string[];
  /** Whether the locks are holds that `zfs holds` lists. */
  readonly isTagged: boolean;
  /** Printed after the last part. */
  readonly errors: readonly string[];
  readonly exitCode: number;
}

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** A send in progress: the part that it has reached, when that began, and how much of it is written. */
    'zfs.send': {
      readonly outgoing: Outgoing;
      readonly owner: TransferProcess;
      part: number;
      startedAtMs: number;
      writtenBytes: number;
    };
  }
}

/** The exit code of a process that SIGTERM ended. */
export const TERMINATED = 143;
/** A part is written in at most this many pieces, however long it takes. */
const PIECES = 100;

/** Whether the bytes take more than half a second. Shorter transfers finish at once. */
export function isLong({ ctx }: Invocation, bytes: number): boolean {
  return !ctx.world.shell.hasInstantStreams && bytes > SSH_BYTES_PER_SECOND / 2;
}

export function transferOf(bytes: number, startedAtMs: number): StreamTransfer {
  return { bytes, startedAtMs, bytesPerSecond: SSH_BYTES_PER_SECOND };
}

/** Gives the command a process ID, under which it takes the locks and appears in `ps`. */
export function beginTransfer(call: Invocation, locks: readonly string[], isTagged = false): TransferProcess {
  const { world } = call.ctx;
  const os = world.os[call.host];
  const pid = os ? allocatePid(os) : 0;
  const command = ['zfs', ...call.process.args].join(' ');
  addLocks(world, call.host, { pid, command, ...(isTagged ? { tag: sendHoldTag(pid) } : {}) }, locks);
  return { pid, locks };
}

export function isKilled({ ctx, host }: Invocation, { pid, locks }: TransferProcess): boolean {
  return !locks.every((name) => holdsLock(ctx.world, host, pid, name));
}

function printHeading(call: Invocation, part: StreamPart | undefined): void {
  if (part?.snapshot !== undefined) call.process.err(progressHeading(part.snapshot));
}

function finish(call: Invocation, { errors, exitCode }: Outgoing): number {
  for (const line of errors) call.err(line);
  return exitCode;
}

/** Writes the parts from the current one up to the next long one, which then begins. */
function writeShortParts(call: Invocation, state: ProgramStateOf<'zfs.send'>): void {
  for (const part of state.outgoing.parts.slice(state.part)) {
    printHeading(call, part);
    if (isLong(call, byteLength(part.content))) break;
    call.out(part.content);
    state.part++;
  }
  Object.assign(state, { startedAtMs: call.ctx.nowMs, writtenBytes: 0 });
}

/** Writes what has become due of the current part, and moves on when that is complete. */
function writeDue(
  call: Invocation,
  state: ProgramStateOf<'zfs.send'>,
  { content, snapshot }: StreamPart,
): void {
  const { ctx, host } = call;
  const transfer = transferOf(byteLength(content), state.startedAtMs);
  const isComplete = nextTick(transfer, ctx.nowMs).ms === 0;
  const due = isComplete ? transfer.bytes : sentBytes(transfer, ctx.nowMs);
  if (isComplete || state.writtenBytes === 0 || due - state.writtenBytes >= transfer.bytes / PIECES) {
    call.out(sliceContent(content, state.writtenBytes, due));
    state.writtenBytes = due;
  }
  if (isComplete) {
    state.part++;
    writeShortParts(call, state);
  } else if (snapshot !== undefined) call.err(sendProgressLine(ctx.world, host, snapshot, transfer));
}

/** Writes the stream that `plan` returns, at the speed of a transfer. `plan` is not called again after a resume. */
export function* transmit(call: Invocation, plan: () => Outgoing): ProgramRun {
  const { ctx, host, process } = call;
  const saved = process.savedState('zfs.send');
  const outgoing = saved?.outgoing ?? plan();
  if (!outgoing.parts.some(({ content }) => isLong(call, byteLength(content)))) {
    for (const part of outgoing.parts) {
      printHeading(call, part);
      call.out(part.content);
    }
    return finish(call, outgoing);
  }
  const state = process.ensureState('zfs.send', () => {
    const owner = beginTransfer(call, outgoing.locks, outgoing.isTagged);
    return { kind: 'zfs.send', outgoing, owner, part: 0, startedAtMs: ctx.nowMs, writtenBytes: 0 };
  });
  try {
    if (!saved) writeShortParts(call, state);
    for (let part = outgoing.parts[state.part]; part; part = outgoing.parts[state.part]) {
      const { ms } = nextTick(transferOf(byteLength(part.content), state.startedAtMs), ctx.nowMs);
      yield { for: 'time', ms };
      if (isKilled(call, state.owner)) return TERMINATED;
      writeDue(call, state, part);
    }
    return finish(call, outgoing);
  } finally {
    releaseLocks(ctx.world, host, state.owner.pid);
    process.discardState();
  }
}
