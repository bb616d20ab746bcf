/** The token timers of a ring. They run only while the ring is broken, so a healthy ring causes no events. */
import type { Context } from '../kernel/types.ts';
import { connectionsOf, type RunningCorosync } from './paths.ts';
import { isRingIntact } from './rings.ts';
import type { CorosyncProcess } from './state.ts';
import { TOKEN_AGE, tokenMs, tokenWarningMs } from './timing.ts';
import type { QuorumWorld } from './types.ts';

function cancelTokenTimers(ctx: Context<QuorumWorld>, process: CorosyncProcess): void {
  ctx.cancel(process.tokenLateTimer);
  ctx.cancel(process.tokenTimer);
  delete process.tokenLateTimer;
  delete process.tokenTimer;
}

/** Cancels the token, consensus and merge timers of a process. */
export function cancelRingTimers(ctx: Context<QuorumWorld>, process: CorosyncProcess): void {
  cancelTokenTimers(ctx, process);
  ctx.cancel(process.consensus?.timerId);
  ctx.cancel(process.mergeTimer);
  delete process.consensus;
  delete process.mergeTimer;
}

/** Cancels all timers of a process that is ending. */
export function cancelProcessTimers(ctx: Context<QuorumWorld>, process: CorosyncProcess): void {
  cancelRingTimers(ctx, process);
  ctx.cancel(process.lastManStandingTimer);
  ctx.cancel(process.deviceTimer);
  for (const link of Object.values(process.links)) ctx.cancel(link.pending?.timerId);
}

/** Starts the token warning and timeout timers for a node that last saw the token `ageMs` ago. */
export function awaitToken(
  ctx: Context<QuorumWorld>,
  { host, process }: RunningCorosync,
  ageMs: number,
): void {
  const { pid, config } = process;
  const warnMs = tokenWarningMs(config);
  if (warnMs > 0)
    process.tokenLateTimer = ctx.schedule(Math.max(0, warnMs - ageMs), 'quorum.token-late', {
      host,
      pid,
      ms: warnMs,
    });
  process.tokenTimer = ctx.schedule(Math.max(0, tokenMs(config) - ageMs), 'quorum.token-lost', { host, pid });
}

/** Starts the token timers in broken rings and cancels them in intact ones. */
export function recheckRings(ctx: Context<QuorumWorld>): void {
  const { all, connected } = connectionsOf(ctx.world);
  const ages = new Map<string, number>();
  for (const own of all) {
    const { process } = own;
    if (process.phase !== 'operational') continue;
    if (isRingIntact(own, all, connected)) {
      cancelTokenTimers(ctx, process);
    } else if (process.tokenTimer === undefined) {
      const ringName = `${process.ring.lowestNodeId}.${process.ring.counter}`;
      const ageMs = ages.get(ringName) ?? ctx.randomInt('quorum.token', TOKEN_AGE[0], TOKEN_AGE[1]);
      ages.set(ringName, ageMs);
      awaitToken(ctx, own, ageMs);
    }
  }
}
