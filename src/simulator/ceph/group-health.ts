/** The health checks of placement groups (PGs), with the wording of `PGMap::get_health_checks`. */
import { ageOf } from './age.ts';
import { copyCounts, type GroupState, groupStates } from './groups.ts';
import type { CephCluster, CephWorld, HealthCheck } from './types.ts';

/** `mon_health_max_detail` */
const MAX_DETAILS = 50;
/** `mon_pg_stuck_threshold`: inactive, stale and undersized PGs are reported only after this long. */
const STUCK_MS = 60_000;
const STUCK_SINCE = {
  inactive: 'inactiveSinceMs',
  stale: 'staleSinceMs',
  undersized: 'undersizedSinceMs',
} as const;

type Problem = keyof typeof STUCK_SINCE | 'down' | 'incomplete' | 'recovery_unfound' | 'degraded';

const canBeStuck = (problem: Problem): problem is keyof typeof STUCK_SINCE => problem in STUCK_SINCE;

function sinceMsOf(cluster: CephCluster, { record }: GroupState, problem: keyof typeof STUCK_SINCE) {
  if (record) return record[STUCK_SINCE[problem]];
  return problem === 'inactive' ? cluster.upSinceMs : undefined;
}

/** The times at which the currently inactive, stale or undersized PGs count as stuck. */
export function stuckTimes({ groups }: CephCluster): readonly number[] {
  const times = new Set<number>();
  for (const record of Object.values(groups)) {
    for (const sinceMs of [record.inactiveSinceMs, record.staleSinceMs, record.undersizedSinceMs]) {
      if (sinceMs !== undefined) times.add(sinceMs + STUCK_MS);
    }
  }
  return [...times];
}

/** Counts the PGs with each problem. A PG's detail line describes the last of its problems. */
function summarizeProblems(
  nowMs: number,
  cluster: CephCluster,
  groups: readonly GroupState[],
  problems: readonly Problem[],
) {
  const stuckMs = (group: GroupState, problem: keyof typeof STUCK_SINCE) =>
    nowMs - (sinceMsOf(cluster, group, problem) ?? nowMs);
  const has = (group: GroupState, problem: Problem) =>
    canBeStuck(problem) ? stuckMs(group, problem) >= STUCK_MS : group.flags.includes(problem);
  const counts = problems.flatMap((problem) => {
    const { length } = groups.filter((group) => has(group, problem));
    return length > 0 ? `${length} pg${length === 1 ? '' : 's'} ${problem}` : [];
  });
  const details = (counts.length > 0 ? groups : []).flatMap((group) => {
    const { id, state, acting } = group;
    const problem = problems.findLast((one) => has(group, one));
    if (problem === undefined) return [];
    if (!canBeStuck(problem)) return `pg ${id} is ${state}, acting [${acting}]`;
    const age = ageOf(stuckMs(group, problem));
    return `pg ${id} is stuck ${problem} for ${age}, current state ${state}, last acting [${acting}]`;
  });
  return { counts, details: details.slice(0, MAX_DETAILS) };
}

/**
 * Formats a count such as `1021/3063 objects degraded (33.333%)`, or the same for `misplaced`. Returns undefined if
 * the count is 0.
 */
export function copiesText(
  world: CephWorld,
  cluster: CephCluster,
  word: 'degraded' | 'misplaced',
): string | undefined {
  const { wanted, [word]: count } = copyCounts(world, cluster);
  if (count === 0) return undefined;
  return `${count}/${wanted} objects ${word} (${((100 * count) / wanted).toFixed(3)}%)`;
}

export function groupChecks(world: CephWorld, cluster: CephCluster): HealthCheck[] {
  const groups = groupStates(cluster).filter(({ state }) => state !== 'active+clean');
  const check = (code: HealthCheck['code'], title: string, ...problems: Problem[]): HealthCheck[] => {
    const { counts, details } = summarizeProblems(world.kernel.nowMs, cluster, groups, problems);
    if (counts.length === 0) return [];
    const objects = code === 'PG_DEGRADED' ? copiesText(world, cluster, 'degraded') : undefined;
    const summary = `${title}: ${[objects ?? [], counts].flat().join(', ')}`;
    return [{ code, summary, details, ...(code === 'PG_DAMAGED' && { isError: true }) }];
  };
  return [
    ...check('PG_AVAILABILITY', 'Reduced data availability', 'inactive', 'down', 'incomplete', 'stale'),
    ...check('PG_DAMAGED', 'Possible data damage', 'recovery_unfound'),
    ...check('PG_DEGRADED', 'Degraded data redundancy', 'degraded', 'undersized'),
  ];
}
