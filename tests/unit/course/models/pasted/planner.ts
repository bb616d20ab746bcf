/** The pool planner's answers, as a user copies them. */
import { expect } from 'vitest';
import { gameOfRequest, type PlanRequest, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { planScript, rebuildScript } from '#course/models/expand-pool/plan-script.ts';
import { isEssential } from '#simulator/zfs/planner/state.ts';
import type { PlanVdev } from '#simulator/zfs/planner/task.ts';
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { type Planned, viewOf } from '../expand-pool/planned.ts';
import { LESS_REDUNDANCY, WorkingCluster } from './cluster.ts';

export const plannerSandboxStart = (request: PlanRequest) => sandboxStart(gameOfRequest(request));

export function copiedLines({ task, answer }: Planned): string[] {
  return answer.ok ? planScript(task, answer.steps) : rebuildScript(task, answer.rebuild);
}

/** The request after buying the disks that a new pool needs. */
export function withDisksForMove(request: PlanRequest): PlanRequest {
  const { answer } = viewOf(request);
  if (answer.ok || answer.rebuild.missingDisks === 0) return request;
  return { ...request, free: request.wanted.map(({ count, sizes }) => ({ count, sizes })) };
}

/** From a RAIDZ1 of sda to sdd, to a RAIDZ2 of sde to sdj. */
export const MORE_PARITY = withDisksForMove(puzzles.parity);

const fewestTolerated = (vdevs: readonly PlanVdev[]): number =>
  Math.min(...vdevs.filter(isEssential).map(({ layout, disks }) => toleratedFailures(layout, disks.length)));

/**
 * Pastes the planner's answer into a working cluster, and returns its kinds of steps. Redundancy may drop only to that
 * of the target, or where a step carries the warning.
 */
export function expectSafePlan(request: PlanRequest, ha: boolean): string[] {
  const view = viewOf(request);
  const { task, answer } = view;
  const cluster = new WorkingCluster(sandboxStart(view.next), ha);
  const vdevs = answer.ok ? answer.vdevs : answer.rebuild.vdevs;
  const lines = copiedLines(view);
  const output = cluster.paste(lines);
  expect(output, lines.join('\n')).toBe('');
  const status = cluster.paste([`zpool status ${answer.ok ? 'tank' : 'tank2'}`]);
  expect(status.match(/(?<=^\t +)sd[a-z]+/gm)?.sort(), output).toEqual(
    vdevs.flatMap(({ disks }) => disks.map(({ name }) => name)).sort(),
  );
  const isWeaker = answer.ok && fewestTolerated(vdevs) < fewestTolerated(task.start);
  const isWarned = answer.ok && answer.steps.some(({ isUnprotected }) => isUnprotected);
  const announced = isWeaker || isWarned || fewestTolerated(vdevs) === 0 ? LESS_REDUNDANCY : [];
  const keepsSingleDisk = !answer.ok && fewestTolerated(task.start) === 0;
  cluster.expectWorking([], keepsSingleDisk ? [...announced, 'single-disk'] : announced);
  return answer.ok ? answer.steps.map(({ kind }) => kind) : ['create'];
}
