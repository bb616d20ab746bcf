/** Waits for background activities of a pool to finish. */
import { poolByGuid } from '#simulator/zfs/pool-state.ts';
import { isRebuilding, isScanning } from '#simulator/zfs/scan.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import type { Vdev } from '#simulator/zfs/vdev/types.ts';
import type { ProgramRun } from '../../types.ts';
import type { Invocation } from '../openzfs/invocation.ts';

function hasReplacing(vdev: Vdev): boolean {
  return vdev.type !== 'leaf' && (vdev.type === 'replacing' || vdev.children.some(hasReplacing));
}

function hasActivePass(pool: Pool, what: 'trim' | 'initialize'): boolean {
  return liveTopLevels(pool).some(({ vdev }) =>
    leavesOf(vdev).some((leaf) => leaf[what]?.state === 'active'),
  );
}

/** Whether an activity is in progress in the pool. */
function isActive(pool: Pool, activity: string): boolean {
  switch (activity) {
    case 'scrub':
      return isScanning(pool, activity);
    case 'resilver':
      return isScanning(pool, activity) || isRebuilding(pool);
    case 'replace':
      return liveTopLevels(pool).some(({ vdev }) => hasReplacing(vdev)) && isActive(pool, 'resilver');
    case 'remove':
      return pool.removal?.state === 'running';
    case 'raidz_expand':
      return pool.expansion?.state === 'running';
    case 'trim':
    case 'initialize':
      return hasActivePass(pool, activity);
    default:
      return false;
  }
}

/** A command's exit code, and the activities to wait for before returning it. */
export interface PoolWaitRequest {
  readonly exitCode: number;
  /** Pool GUIDs. */
  readonly pools: readonly string[];
  readonly activities: readonly string[];
}

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    'zpool.wait': PoolWaitRequest;
  }
}

function isBusy(call: Invocation, guid: string, activities: readonly string[]): boolean {
  const pool = poolByGuid(call.ctx.world, call.host, guid);
  return pool !== undefined && activities.some((activity) => isActive(pool, activity));
}

/** Runs `act` once, then waits until the activities that it returns have finished in its pools. */
export function* actAndWait(call: Invocation, act: () => PoolWaitRequest): ProgramRun {
  const memory = call.process.ensureState('zpool.wait', () => ({ kind: 'zpool.wait', ...act() }));
  const { pools, activities, exitCode } = memory;
  while (pools.some((guid) => isBusy(call, guid, activities))) yield { for: 'event' };
  return exitCode;
}
