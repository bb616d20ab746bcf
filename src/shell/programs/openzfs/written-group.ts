/**
 * Delays commands during a scrub or resilver. A command that changes a pool returns only when its transaction group
 * (txg) has synced, and a running scan uses part of every txg.
 */
import { importedPools, poolByGuid } from '../../../simulator/zfs/pool-state.ts';
import type { Pool, Scan } from '../../../simulator/zfs/types.ts';
import type { Process, Run } from '../../types.ts';

/** Minimum scan time per txg, unless the scan finishes first (`zfs_scrub_min_time_ms`, `zfs_resilver_min_time_ms`). */
const LEAST_MS: Readonly<Record<Scan['function'], number>> = { scrub: 1000, resilver: 3000 };

declare module '../../memory.ts' {
  interface MemoryMap {
    'openzfs.written': {
      readonly exitCode: number;
      /** The pools that delay the command, each with the latest time at which the wait ends. */
      readonly pools: readonly { readonly guid: string; readonly untilMs: number }[];
    };
  }
}

function scanAtWork({ scan }: Pool): Scan | undefined {
  return scan?.state === 'running' && scan.progress.bytesPerSecond > 0 ? scan : undefined;
}

function heldUp({ ctx, host }: Process): readonly { readonly guid: string; readonly untilMs: number }[] {
  return importedPools(ctx.world, host).flatMap((pool) => {
    const scan = pool.writtenAtMs === ctx.nowMs ? scanAtWork(pool) : undefined;
    return scan ? [{ guid: pool.guid, untilMs: ctx.nowMs + LEAST_MS[scan.function] }] : [];
  });
}

/** Runs a command, then waits for the transaction groups that it synced on completion. */
export function* withWrittenGroups(process: Process, run: () => Run): Run {
  const { ctx, host } = process;
  let memory = process.recall('openzfs.written');
  if (!memory) {
    const exitCode = yield* run();
    const pools = heldUp(process);
    if (pools.length === 0) return exitCode;
    memory = process.memory('openzfs.written', () => ({ kind: 'openzfs.written', exitCode, pools }));
  }
  for (const { guid, untilMs } of memory.pools) {
    const isWaiting = () => {
      const pool = poolByGuid(ctx.world, host, guid);
      return pool !== undefined && ctx.nowMs < untilMs && scanAtWork(pool) !== undefined;
    };
    while (isWaiting()) yield { for: 'event', ms: untilMs - ctx.nowMs };
  }
  return memory.exitCode;
}
