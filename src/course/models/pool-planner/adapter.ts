/** Converts between the pool planner's request and the pool description that the site's pool tools share. */
import { type PoolAdapter, sizeProblem } from '../pool-design/handover.ts';
import { toRows } from '../pool-design/rows.ts';
import { limits, type PlanRequest, startSetup } from './plan-request.ts';
import { suggestTarget } from './target.ts';

export const plannerAdapter: PoolAdapter<PlanRequest> = {
  maxDisks: limits.disks,
  hasPurposes: true,
  fromPool(pool) {
    const problem = sizeProblem(pool, limits.disks);
    if (problem) return problem;
    const rows = toRows(pool);
    // The planner's form has no fields for a dRAID's data disks and spares.
    if (rows.vdevs.some(({ draid }) => draid)) return 'draid';
    const { version, used, ashift } = pool;
    const { vdevs: start, free, places } = rows;
    return { version, used, ashift, start, free, places, wanted: suggestTarget(rows) };
  },
  toPool: (request) => ({ ...startSetup(request), version: request.version }),
};
