/** Waits for a lock file of the host, as the Proxmox VE tools do. */
import {
  holdsLock,
  isHeld,
  LOCK_LINES,
  type LockAnswer,
  type LockRequest,
  lockTimeoutText,
  releaseLocks,
  requestLock,
} from '#simulator/os/locks.ts';
import { allocatePid } from '#simulator/os/units.ts';
import type { Process, Resume, Wait } from '../types.ts';
import { fail } from './errors.ts';

/** The longest time between two requests. A lock is usually released with an event, which ends the pause early. */
const POLL_MS = 1000;

/** What a tool prints while it waits, and its error after the timeout. */
export interface LockTexts {
  readonly lines?: Partial<Record<LockAnswer, string>>;
  readonly error?: string;
}

function* acquire(
  { ctx, host, err }: Process,
  pid: number,
  request: LockRequest,
  { lines = LOCK_LINES, error = lockTimeoutText(request) }: LockTexts,
): Generator<Wait, void, Resume> {
  const untilMs = ctx.nowMs + request.timeoutS * 1000;
  for (;;) {
    const answer = requestLock(ctx.world, host, pid, request);
    const line = lines[answer];
    if (line !== undefined) err(`${line}\n`);
    if (answer === 'timeout') fail(error);
    if (answer !== 'blocked' && answer !== 'waiting') return;
    yield { for: 'event', ms: Math.min(POLL_MS, untilMs - ctx.nowMs) };
  }
}

/**
 * Waits until the lock is free, for a change that takes no time.
 * @throws PveError after the timeout
 */
export function* awaitLock(
  process: Process,
  request: LockRequest,
  texts: LockTexts = {},
): Generator<Wait, void, Resume> {
  const { ctx, host, workerPid } = process;
  const os = ctx.world.os[host];
  if (os === undefined || !isHeld(ctx.world, host, request.name)) return;
  const pid = workerPid ?? allocatePid(os);
  if (holdsLock(ctx.world, host, pid, request.name)) return;
  try {
    yield* acquire(process, pid, request, texts);
  } finally {
    releaseLocks(ctx.world, host, pid, ({ name }) => name === request.name);
  }
}

/**
 * Takes the lock for a task's worker, which holds it until the task ends.
 * @throws PveError after the timeout
 */
export function holdLock(
  worker: Process,
  request: LockRequest,
  texts: LockTexts = {},
): Generator<Wait, void, Resume> {
  const { workerPid } = worker;
  return workerPid === undefined
    ? awaitLock(worker, request, texts)
    : acquire(worker, workerPid, request, texts);
}
