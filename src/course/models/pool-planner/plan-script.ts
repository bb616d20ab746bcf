/** The pool planner's commands for an existing pool, in a form that is safe to paste in one go. */
import { isAtLeast } from '../../../simulator/zfs/features.ts';
import { hasParity } from '../../../simulator/zfs/planner/goal.ts';
import { isEssential } from '../../../simulator/zfs/planner/state.ts';
import type { PlanDisk, PlanStep, PlanTask } from '../../../simulator/zfs/planner/task.ts';
import { chained } from '../pool-design/chain.ts';

function copiesData(step: PlanStep): boolean {
  return step.kind === 'remove' ? isEssential(step) : ['attach', 'expand', 'replace'].includes(step.kind);
}

/** The step's command, which returns only when its data has been copied. The option `-w` came with OpenZFS 2.0. */
export function stepCommand({ pool, version }: PlanTask, step: PlanStep): string {
  if (!copiesData(step)) return step.command;
  if (isAtLeast(version, '2.1')) return step.command.replace(/^zpool \w+/, '$& -w');
  return `${step.command} && sleep 10 && while zpool status ${pool} | grep -q 'in progress'; do sleep 10; done`;
}

export function planScript(task: PlanTask, steps: readonly PlanStep[]): string[] {
  return chained(steps.map((step) => stepCommand(task, step)));
}

interface Stopgap {
  readonly disk: PlanDisk;
  /** Stands for the new disk in the command. */
  readonly placeholder: string;
  readonly command: string;
}

/** The commands that mirror each single disk beside a RAIDZ or dRAID, where it cannot be removed. */
export function stopgapsOf({ pool, start }: PlanTask): Stopgap[] {
  if (!start.some(hasParity)) return [];
  const single = start.filter((vdev) => isEssential(vdev) && vdev.layout.type === 'disk');
  return single
    .flatMap(({ disks }) => disks)
    .map((disk) => {
      const placeholder = `MIRROR-FOR-${disk.name}`;
      return { disk, placeholder, command: `zpool attach ${pool} ${disk.name} ${placeholder}` };
    });
}
