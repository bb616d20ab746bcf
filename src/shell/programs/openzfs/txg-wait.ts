/**
 * Delays commands during a scrub or resilver. A command that changes a pool returns only when its transaction group
 * (txg) has synced, and a running scan uses part of every txg.
 */
import { importedPools, poolByGuid } from '#simulator/zfs/pool-state.ts';
import type { Pool, Scan } from '#simulator/zfs/types.ts';
import type { Process, ProgramRun } from '../../types.ts';

/** Minimum scan time per txg, unless the scan finishes first (`zfs_scrub_min_time_ms`, `zfs_resilver_min_time_ms`). */
const MIN_SCAN_MS: Readonly<Record<Scan['function'], number>> = { scrub: 1000, resilver: 3000 };

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    'openzfs.written': {
      readonly exitCode: number;
      /** The pools that delay the command, each with the latest time at which the wait ends. */
      readonly pools: readonly { readonly guid: string; readonly untilMs: number }[];
    };
  }
}

function activeScan({ scan }: Pool): Scan | undefined {
  return scan?.state === 'running' && scan.progress.bytesPerSecond > 0 ? scan : undefined;
}

function poolsToWaitFor({
  ctx,
  host,
}: Process): readonly { readonly guid: string; readonly untilMs: number }[] {
  return importedPools(ctx.world, host).flatMap((pool) => {
    const scan = pool.writtenAtMs === ctx.nowMs ? activeScan(pool) : undefined;
    return scan ? [{ guid: pool.guid, untilMs: ctx.nowMs + MIN_SCAN_MS[scan.function] }] : [];
  });
}

/**
 * Runs a command. If it has just written to a pool with a running scrub or resilver, waits for that pool's
 * transaction group before returning.
 */
export function* withTxgWait(process: Process, run: () => ProgramRun): ProgramRun {
  const { ctx, host } = process;
  let memory = process.savedState('openzfs.written');
  if (!memory) {
    const exitCode = yield* run();
    const pools = poolsToWaitFor(process);
    if (pools.length === 0) return exitCode;
    memory = process.ensureState('openzfs.written', () => ({ kind: 'openzfs.written', exitCode, pools }));
  }
  for (const { guid, untilMs } of memory.pools) {
    const isWaiting = () => {
      const pool = poolByGuid(ctx.world, host, guid);
      return pool !== undefined && ctx.nowMs < untilMs && activeScan(pool) !== undefined;
    };
    while (isWaiting()) yield { for: 'event', ms: untilMs - ctx.nowMs };
  }
  return memory.exitCode;
}
