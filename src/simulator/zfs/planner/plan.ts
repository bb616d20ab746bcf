/** The pool planner: finds the commands that convert one pool layout to another, or explains why there are none. */
import { runSync } from '../../kernel/run-sync.ts';
import { missingDisks, obstaclesOf, rebuildOf } from './obstacles.ts';
import { searchInSteps } from './search.ts';
import type { PlanAnswer, PlanStep, PlanTask } from './task.ts';

/** Merges consecutive `zpool add` steps without `-f` into one command. */
function mergeAdditions(steps: readonly PlanStep[], pool: string): readonly PlanStep[] {
  const merged: PlanStep[] = [];
  for (const step of steps) {
    const last = merged.at(-1);
    const isSame =
      last?.kind === 'add' && step.kind === 'add' && last.forced.length + step.forced.length === 0;
    if (last && isSame) {
      const words = step.command.slice(`zpool add ${pool} `.length);
      merged[merged.length - 1] = { ...last, command: `${last.command} ${words}` };
    } else merged.push(step);
  }
  return merged;
}

/** Inserts `zpool online -e` after each replacement that lets a vdev grow. */
function withGrowth(steps: readonly PlanStep[], pool: string): readonly PlanStep[] {
  return steps.flatMap((step) => {
    if (step.kind !== 'replace' || step.isReversible) return [step];
    const disk = step.command.split(' ').at(-1) ?? '';
    const grow: PlanStep = {
      kind: 'grow',
      command: `zpool online -e ${pool} ${disk}`,
      isReversible: false,
      forced: [],
    };
    return [{ ...step, isReversible: true }, grow];
  });
}

/** Computes a plan synchronously. The result is deterministic. */
export const planPool = (task: PlanTask): PlanAnswer => runSync(planInSteps(task));

/** Like `planPool`, but yields its progress, because large pools take seconds. */
export function* planInSteps(task: PlanTask): Generator<number, PlanAnswer, void> {
  const missing = missingDisks(task);
  if (missing.length > 0) return { ok: false, obstacles: missing, rebuild: rebuildOf(task) };
  const result = yield* searchInSteps(task);
  if (result.found === 'plan') {
    return { ok: true, steps: withGrowth(mergeAdditions(result.steps, task.pool), task.pool) };
  }
  const obstacles =
    result.found === 'too-large' ? [{ rule: 'plan.too-large' as const }] : yield* obstaclesOf(task);
  return { ok: false, obstacles, rebuild: rebuildOf(task) };
}
