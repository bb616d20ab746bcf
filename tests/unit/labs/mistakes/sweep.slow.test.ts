/**
 * No slip (a solution with one mistake) may pass its own step and then block a later one, because resetting the later
 * step would not undo it.
 */
import { describe, expect, it } from 'vitest';
import type { Exercise, Step, World } from '#course/exercise/exercise.ts';
import { playSetup } from '#course/exercise/play.ts';
import { stepPath } from '#course/exercise/step-path.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';
import { endStateOf } from '#tools/exercise/end-state.ts';
import { clusterLabs } from '../all-labs.ts';
import { type Slip, slipsOf } from './generate.ts';
import { passesStep, stageWithWorldCopy, typedMoves } from './play.ts';

function canAnswer({ questions }: Step, world: World): boolean {
  return questions.every(({ ask }) => {
    const asked = ask(world);
    if (asked.type === 'numeric') return Number.isFinite(asked.value);
    return !('options' in asked) || asked.options.some(({ right }) => right);
  });
}

/** Plays the step's solution: by clicking if the slip was made in a dialog, otherwise by typing. */
function solves(step: Step, stage: ClickTarget, { kind }: Slip): boolean {
  return passesStep(step, kind === 'field' ? stepPath(step, stage.world) : typedMoves(step.solution), stage);
}

function firstBlocked(steps: readonly Step[], stage: ClickTarget, slip: Slip): Step | undefined {
  return steps.find((step) => {
    playSetup(step, stage);
    return !solves(step, stage, slip) || !canAnswer(step, stage.world);
  });
}

/** What later steps can depend on: the cluster's state with its pools and the learner's files, and what has happened. */
function stateOf(world: World): string {
  const pools = Object.values(world.zfs)
    .flatMap((host) => Object.values(host.pools))
    .map(({ topLevels, spares, caches, properties, content }) => [
      JSON.stringify(
        [topLevels, spares, caches],
        ['vdev', 'leaf', 'children', 'type', 'allocationClass', 'ashift', 'parity', 'path', 'state'],
      ),
      properties,
      Object.values(content.datasets).map((one) => [
        one.properties,
        Object.keys(one.head.objects),
        one.snapshots.map(({ name }) => name).filter((name) => !name.startsWith('__replicate')),
      ]),
    ]);
  const files = Object.values(world.os).map((os) =>
    Object.entries(os.files).flatMap(([path, { content }]) =>
      /^\/(root|tmp)\//.test(path) ? [path, content] : [],
    ),
  );
  const happened = new Set(
    world.events.map(({ type, host }) => (type.startsWith('shell.') ? '' : `${type} ${host}`)),
  );
  return JSON.stringify([endStateOf(world), pools, files, [...happened].sort()]);
}

/** How much longer than the solution takes a learner waits for the goals before trying again. */
const PATIENCE_MS = 60_000;

async function findTraps({ start, steps }: Exercise): Promise<string[]> {
  const right = stageWithWorldCopy((await loadSimulation(start, loadSetup)).world);
  const traps: string[] = [];
  for (const [index, step] of steps.slice(0, -1).entries()) {
    playSetup(step, right);
    const before = stageWithWorldCopy(right.world).world;
    expect(passesStep(step, typedMoves(step.solution), right), step.id).toBe(true);
    const solvedMs = right.world.kernel.nowMs - before.kernel.nowMs;
    const hurried = { ...step, timeoutMs: Math.min(step.timeoutMs, solvedMs + PATIENCE_MS) };
    const harmless = new Set<string>();
    for (const slip of slipsOf(step, before)) {
      const stage = stageWithWorldCopy(before);
      const hasPassed = passesStep(hurried, slip.moves, stage);
      // Most slips are refused or change nothing that lasts, so they leave one of a few states.
      const state = `${hasPassed} ${slip.kind === 'field'} ${stateOf(stage.world)}`;
      if (harmless.has(state)) continue;
      // A learner whose slip does not pass often tries again without a reset.
      const isPassed = (hasPassed || solves(hurried, stage, slip)) && canAnswer(step, stage.world);
      const blocked = isPassed && firstBlocked(steps.slice(index + 1), stage, slip);
      if (blocked) traps.push(`${step.id}: ${slip.name} blocks ${blocked.id}`);
      else harmless.add(state);
    }
  }
  return traps;
}

describe('a single slip', () => {
  it.each(clusterLabs)('blocks no later step of $id', async (lab) => {
    expect(await findTraps(lab)).toEqual([]);
  });

  it('is found in revision 1 of "Build a cluster", which accepted any link 0', async () => {
    const lab = await loadExercise('first-hour', 'en', {}, 1);
    expect(await findTraps({ ...lab, steps: lab.steps.slice(0, 2) })).toEqual([
      'create: PMX1# pvecm create demo blocks join',
      'create: PMX1 cluster.create link0=10.10.20.11 blocks join',
      'create: PMX1 cluster.create link0=192.0.2.11 blocks join',
    ]);
  });
});
