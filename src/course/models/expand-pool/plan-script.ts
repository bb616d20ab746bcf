/** The pool tool's commands for an existing pool, in a form that is safe to paste in one go. */
import { isAtLeast } from '#simulator/zfs/features.ts';
import { isEssential } from '#simulator/zfs/planner/state.ts';
import type { PlanStep, PlanTask, Rebuild } from '#simulator/zfs/planner/task.ts';
import { chained } from '../pool-setup/chain.ts';
import { withLeastForce } from '../pool-setup/force.ts';

export type Step = Pick<PlanStep, 'kind' | 'purpose' | 'command'>;
type Target = Pick<PlanTask, 'pool' | 'version'>;

/** A removal copies data only from a data or special vdev, not from a log, cache or spare. */
function copiesData(step: Step): boolean {
  return step.kind === 'remove' ? isEssential(step) : ['attach', 'expand', 'replace'].includes(step.kind);
}

/** The step's command, which returns only when its data has been copied. */
function stepCommand({ pool, version }: Target, step: Step): string {
  if (!copiesData(step)) return withLeastForce(step.command, version);
  // The option `-w` needs OpenZFS 2.0, and the model has no version between 0.8 and 2.1.
  if (isAtLeast(version, '2.1')) return step.command.replace(/^zpool \w+/, '$& -w');
  // The first pause lets the copy start, so that `zpool status` shows it.
  return `${step.command} && sleep 10 && while zpool status ${pool} | grep -q 'in progress'; do sleep 10; done`;
}

/** The commands that create a new pool. */
export function rebuildScript({ version }: Target, { commands }: Rebuild): string[] {
  return chained(commands.map((command) => withLeastForce(command, version)));
}

export function planScript(task: Target, steps: readonly Step[]): string[] {
  return chained(steps.map((step) => stepCommand(task, step)));
}
