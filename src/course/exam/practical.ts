/** Grades the practical part on the state of the cluster. How the learner got there makes no difference. */
import type { Step, World } from '../exercise/exercise.ts';
import { type Failover, failoversOf } from '../exercise/facts/failovers.ts';
import { isWithinTolerance, likelyMistake } from './mistakes.ts';
import { type Assignment, type PracticalResult, REPORTS, type Reports } from './tasks.ts';

/** The ids of the tasks whose goals hold. */
export function checkTasks(world: World, tasks: readonly Step[]): readonly string[] {
  return tasks.filter(({ goals }) => goals.every(({ isMet }) => isMet(world))).map(({ id }) => id);
}

/**
 * Returns the failover that the learner must measure: the latest one, unless an earlier result has already revealed
 * its figures.
 */
export function gradedFailover(
  failovers: readonly Failover[],
  revealedUntilS = Number.NEGATIVE_INFINITY,
): Failover | undefined {
  return failovers.findLast(({ times }) => times.cutS >= revealedUntilS);
}

export function gradePractical(
  world: World,
  steps: readonly Step[],
  assignment: Assignment,
  reports: Reports,
  nowMs: number,
  revealedUntilS?: number,
): PracticalResult {
  const tasks = { finishedAt: nowMs, met: checkTasks(world, steps) };
  const failovers = failoversOf(world, assignment.vmid);
  const failover = gradedFailover(failovers, revealedUntilS);
  if (!failover) return { ...tasks, isRight: { downtimeS: false, lostS: false } };
  const { downtimeS, lostS, replicaAgeS, times } = failover;
  const isRight = {
    downtimeS: isWithinTolerance(reports.downtimeS, 'downtimeS', downtimeS),
    // The lessons measure from the replica's snapshot, so that reading counts too.
    lostS: [lostS, replicaAgeS].some((value) => isWithinTolerance(reports.lostS, 'lostS', value)),
  };
  const evidence = { failover, earlier: failovers.slice(0, -1), intervalS: assignment.minutes * 60 };
  const mistakes = Object.fromEntries(
    REPORTS.filter((report) => !isRight[report]).map((report) => [
      report,
      likelyMistake(reports[report], report, evidence),
    ]),
  );
  return { ...tasks, measured: { downtimeS, lostS }, isRight, times, mistakes };
}
